#!/usr/bin/env bash
# Makes all packages that Linux can make, in target/packages: for each system an archive that wants a
# Java 25, and a .deb and an .rpm that bring their own; and SHA256SUMS, for "sha256sum -c". Needs a JDK 25,
# Maven, and on Debian:
#   apt install binutils rpm unzip xauth xvfb zip libgtk-3-0
# "jpackage/packages.sh deb" makes only that one; so do rpm, archives, and win for the archive for Windows.
set -euo pipefail
cd "$(dirname "$0")/.."
wanted=${*:-archives rpm deb}
out=$PWD/target/packages
rm -rf "$out"
mkdir -p "$out"

mvn -q package -Dmaven.test.skip=true
version=$(basename target/futago/lib/futago-*[0-9].jar .jar)
version=${version#futago-}

# Argument: the directory.
manuals() {
  target/futago/bin/futago --lang en manual --html >"$1/manual.html"
  target/futago/bin/futago --lang ja manual --html >"$1/manual.ja.html"
}

# The same jars for every system, but those of JavaFX; and how it is started there.
archive() {
  local platform=$1 name=futago-$version-$1 jar
  cp -a target/futago "$out/$name"
  cp LICENSE "$out/$name"
  manuals "$out/$name"
  if [ "$platform" != linux ]; then
    # JavaFX's own POMs always choose the platform on which Maven runs.
    for jar in "$out/$name"/lib/javafx-*-linux.jar; do
      rm "$jar"
      jar=$(basename "$jar" -linux.jar)
      mvn -q dependency:copy -Dartifact="org.openjfx:${jar%-*}:${jar##*-}:jar:$platform" \
        -DoutputDirectory="$out/$name/lib"
    done
  fi
  case $platform in
    win)
      rm -r "$out/$name/bin"
      sed 's/$/\r/' jpackage/futago.cmd | iconv -f UTF-8 -t CP932 > "$out/$name/futago.cmd"
      (cd "$out" && zip -qr "$name.zip" "$name")
      return
      ;;
    # What a double click in the Finder starts.
    mac*) ln -s bin/futago "$out/$name/futago.command" ;;
  esac
  tar -C "$out" --owner=0 --group=0 -czf "$out/$name.tar.gz" "$name"
}

# What the .deb and the .rpm put on a computer.
tree() {
  local app=$tree/usr/lib/futago share=$tree/usr/share futago=$tree/usr/bin/futago jdk home
  mkdir -p "$tree"/usr/{bin,lib} \
    "$share"/{applications,mime/packages,icons/hicolor/128x128/apps,doc/futago,man/man1,man/ja/man1} \
    "$share"/{bash-completion/completions,zsh/site-functions,zsh/vendor-completions,fish/vendor_completions.d}
  cp -a target/futago "$app"
  jdk=$(dirname "$(grep -ls '^JAVA_VERSION="25' "${JAVA_HOME:-}/release" /usr/lib/jvm/*/release | head -n 1)")
  "$jdk/bin/jlink" @jpackage/java.options --output "$app/runtime"
  # Beside the jars they are not unpacked into every home.
  unzip -qo "$app"/lib/javafx-graphics-*-linux.jar '*.so' -d "$app/lib"
  ln -s ../lib/futago/bin/futago "$futago"
  cp jpackage/linux/futago.desktop "$share/applications"
  cp jpackage/linux/futago.xml "$share/mime/packages"
  cp installer-resources/ui/futago-128.png "$share/icons/hicolor/128x128/apps/futago.png"
  cp LICENSE "$share/doc/futago/copyright"
  manuals "$share/doc/futago"
  "$futago" completion bash > "$share/bash-completion/completions/futago"
  "$futago" completion fish > "$share/fish/vendor_completions.d/futago.fish"
  "$futago" completion zsh > "$share/zsh/site-functions/_futago"
  # Debian looks elsewhere.
  ln -s ../site-functions/_futago "$share/zsh/vendor-completions/_futago"
  "$futago" --lang en manual | gzip -9n > "$share/man/man1/futago.1.gz"
  "$futago" --lang ja manual | gzip -9n > "$share/man/ja/man1/futago.1.gz"

  # The window once opened tells which classes it loads; from then on they are ready.
  # No folder for another cache beside it.
  home=$(mktemp -d)
  XDG_CACHE_HOME=/dev/null JDK_JAVA_OPTIONS="-Duser.home=$home -XX:AOTCacheOutput=$app/lib/futago.aot" \
    xvfb-run -a -s "-screen 0 1920x1200x24" timeout 20 "$futago" > "$out/aot.log" 2>&1 || true
  rm -r "$home"
  [ -f "$app/lib/futago.aot" ] || { cat "$out/aot.log"; exit 1; }
  chmod -R u=rwX,go=rX "$tree"
}

tree=$out/tree
if [[ $wanted == *archives* ]]; then
  for platform in linux linux-aarch64 win mac mac-aarch64; do archive $platform; done
elif [[ $wanted == *win* ]]; then
  archive win
fi
if [[ $wanted == *deb* || $wanted == *rpm* ]]; then
  tree
fi
if [[ $wanted == *rpm* ]]; then
  rpmbuild -bb --quiet --target x86_64 --define "_topdir $out/rpm" --define "_rpmdir $out" \
    --define "_rpmfilename %%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm" \
    --define "version $version" --define "tree $tree" jpackage/linux/futago.spec
fi
if [[ $wanted == *deb* ]]; then
  mkdir "$tree/DEBIAN"
  sed "s/@VERSION@/$version/; s/@KILOBYTES@/$(du -sk "$tree" | cut -f 1)/" jpackage/linux/control \
    > "$tree/DEBIAN/control"
  dpkg-deb --root-owner-group --build "$tree" "$out" > /dev/null
fi
cd "$out"
shopt -s nullglob
sha256sum futago*.{deb,rpm,zip,gz} > SHA256SUMS
ls -sh futago*.{deb,rpm,zip,gz}
