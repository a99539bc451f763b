# Makes the repositories of an Enterprise Linux 9 in the directory $1, of packages that have the real ones' names and
# nothing in them; then runs the program $2, with all else that is given, on such a host: this one with another /etc.
set -e
cd "$1"
package() {
  printf '%s\n' "Name: $2" "Version: $3" "Release: 1" "Summary: stand-in" "License: none" "BuildArch: noarch" \
    ${4:+"$4"} '%description' '%files' >"$2.spec"
  rpmbuild -bb --quiet --define "_topdir $1/build" --define "_rpmdir $1/$repository" "$2.spec"
}
in_repository() { repository=$1; shift; package "$PWD" "$@"; }
if [ ! -d appstream ]; then
  in_repository appstream postgresql18-server 18.0
  in_repository appstream postgresql-server 13.20
  in_repository highavailability pacemaker 2.1.10 "Requires: corosync"
  for name in corosync libknet1-plugins-all pcs resource-agents psmisc policycoreutils-python-utils; do
    in_repository highavailability $name 3.1
  done
  in_repository pgdg18 postgresql18-server 18.4 "Requires: postgresql18"
  in_repository pgdg18 postgresql18-contrib 18.4 "Requires: postgresql18-server"
  in_repository pgdg18 postgresql18 18.4
  in_repository elrepo kmod-drbd9x 9.3.3 "Requires: kernel >= 3.10.0"
  in_repository elrepo drbd9x-utils 9.34.0
  in_repository baseos kernel 5.14.0
  for name in rsyslog logrotate iputils openssl e2fsprogs device-mapper tar python36; do in_repository baseos $name 1.0; done
  in_repository baseos dnf-plugins-core 4.3 "Provides: dnf-command(config-manager)"
  for each in appstream highavailability pgdg18 elrepo baseos; do createrepo_c -q $each; done
  cat >modules.yaml <<'END'
document: modulemd
version: 2
data:
  {name: postgresql, stream: "13", version: 9, context: el9, arch: noarch, summary: PostgreSQL, description: PostgreSQL,
   license: {module: [MIT]}, artifacts: {rpms: ["postgresql-server-0:13.20-1.noarch"]}}
END
  modifyrepo_c --mdtype=modules modules.yaml appstream/repodata >/dev/null
  mkdir host
fi
shift
exec unshare -m sh -ec '
repositories=$PWD
mount -t tmpfs tmpfs /mnt
mkdir /mnt/new /mnt/work /mnt/host
# What is changed stays for the next call.
[ ! -e host/new.tar ] || tar -C /mnt/new -xf host/new.tar
mount -t overlay overlay -o lowerdir=/,upperdir=/mnt/new,workdir=/mnt/work /mnt/host
cd /mnt/host
mount --bind "$repositories" srv
mount --rbind /dev dev
mount -t proc proc proc
if [ ! -e "$repositories/host/new.tar" ]; then
  rm -rf etc/yum.repos.d etc/os-release etc/dnf/plugins/local.conf usr/lib/python3/dist-packages/dnf-plugins/local.py
  mkdir -p etc/yum.repos.d etc/dnf/vars
  echo 9 >etc/dnf/vars/releasever
  printf "[main]\ngpgcheck=0\nplugins=1\n" >etc/dnf/dnf.conf
  printf "ID=rocky\nVERSION_ID=9.6\nPLATFORM_ID=\"platform:el9\"\n" >etc/os-release
  for each in baseos appstream highavailability pgdg18 elrepo; do
    on=1
    [ $each != highavailability ] || on=0
    printf "[$each]\nname=$each\nbaseurl=file:///srv/$each\nenabled=$on\n\n"
  done >etc/yum.repos.d/rocky.repo
fi
status=0
chroot . "$@" || status=$?
tar -C /mnt/new -cf "$repositories/host/new.tar" .
exit $status' sh "$@"
