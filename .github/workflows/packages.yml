# Builds the files of a release, and attaches them to a draft release for a tag. docs/dev/development.md says which of its steps have been tested.
name: packages
on:
  workflow_dispatch:
  push:
    tags: ["*"]
permissions:
  contents: read
defaults:
  run: {shell: bash}
jobs:
  tests:
    uses: ./.github/workflows/tests.yml

  linux:
    needs: tests
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25}
      - uses: ./.github/actions/maven
      - run: sudo apt-get update && sudo apt-get install -y rpm zip unzip binutils xvfb xauth libgtk-3-0t64
      - run: jpackage/packages.sh
      - uses: actions/upload-artifact@v7
        with:
          name: part-common
          if-no-files-found: error
          path: |
            target/packages/*.deb
            target/packages/*.rpm
            target/packages/*.zip
            target/packages/*.tar.gz

  # jlink and jpackage work only for the platform on which they run.
  with-java:
    needs: linux
    strategy:
      fail-fast: false
      matrix:
        include:
          - {system: ubuntu-latest, archive: linux.tar.gz}
          - {system: ubuntu-24.04-arm, archive: linux-aarch64.tar.gz}
          - {system: windows-latest, archive: win.zip, installer: msi}
          - {system: macos-15-intel, archive: mac.tar.gz, installer: dmg}
          - {system: macos-latest, archive: mac-aarch64.tar.gz, installer: dmg}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    env:
      ARCHIVE: ${{ matrix.archive }}
      INSTALLER: ${{ matrix.installer }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25}
      - uses: actions/download-artifact@v8
        with: {name: part-common, path: target/common}
      - run: jpackage/add-java.sh target/common/futago-*-"$ARCHIVE"
      - name: Build the installer
        if: matrix.installer
        run: |
          app=$(echo target/with-java/futago-*)
          jar=$(basename "$app"/lib/futago-*[0-9].jar)
          version=${jar#futago-}
          version=${version%.jar}
          options=(@jpackage/installer.options --type "$INSTALLER" --input "$app/lib" --main-jar "$jar"
            --runtime-image "$app/runtime")
          if [ "$INSTALLER" = msi ]; then
            jpackage "${options[@]}" --app-version "$version" --icon jpackage/futago.ico \
              --win-menu --win-per-user-install --add-launcher futago-cli=jpackage/console.properties
          else
            jpackage "${options[@]}" --app-version "$version" --icon jpackage/futago.icns
            # jpackage gives both kinds of Mac the same file name.
            mv target/packages/*.dmg "target/packages/${app##*/}.dmg"
          fi
      - uses: actions/upload-artifact@v7
        with: {name: "part-${{ matrix.archive }}", path: target/packages, if-no-files-found: error}

  release:
    needs: with-java
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: {pattern: part-*, merge-multiple: true, path: release}
      - run: sha256sum -- [Ff]utago* >SHA256SUMS
        working-directory: release
      - uses: actions/upload-artifact@v7
        with: {name: release, path: release}
      # The release stays a draft until its maintainer has signed the checksums.
      - name: Attach the files to the release
        if: github.ref_type == 'tag'
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release view "$GITHUB_REF_NAME" >/dev/null ||
            gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Futago ${GITHUB_REF_NAME#v}" --notes ""
          gh release upload "$GITHUB_REF_NAME" release/* --clobber
