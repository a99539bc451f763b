{{! Prints the kind of container that the host is, or nothing. }}
kind=''
! command -v systemd-detect-virt >/dev/null || kind=$(systemd-detect-virt --container) || kind=''
[ -n "$kind" ] || [ ! -e /.dockerenv ] || kind=docker
[ -n "$kind" ] || [ ! -e /run/.containerenv ] || kind=podman
# A machine that was made from a container's image keeps those files, but it also sees the kernel's threads.
case $kind in docker | podman) ! grep -q '^kthreadd$' /proc/2/comm 2>/dev/null || kind='' ;; esac
echo "$kind"
