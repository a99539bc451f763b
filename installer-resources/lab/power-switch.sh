#!/bin/sh
# What ipmi_sim calls: NODE get power, NODE set power 0, NODE set reset 1. A node is switched off by
# ending its QEMU or its User Mode Linux, and on as `lab up` does it.
cd @directory@ || exit 1
node=$1 what=$2
shift 2

pid() {
    for file in "$node.pid" "$node/pid"; do
        pid=$(cat "$file" 2>/dev/null) && tr '\0' '\n' 2>/dev/null <"/proc/$pid/cmdline" |
            grep -qx -e ".*/$node.pid" -e "umid=$node" && echo "$pid" && return
    done
    return 1
}
# A zombie has released everything, and some init processes take seconds to remove it.
is_alive() { grep -qs '^State:.[^Z]' "/proc/$1"/task/*/status; }
off() { ! pid=$(pid) || { kill -9 "$pid"; while is_alive "$pid"; do sleep 0.1; done; }; }
# Its second card has to reach this computer's own network, which ipmi_sim is not in.
on() { pid >/dev/null || nsenter --net=@computer@ sh "./$node.on.sh" >>"$node.switch.log" 2>&1 </dev/null; }

while [ $# -gt 0 ]; do
    case $what.$1 in
    get.power) if pid >/dev/null; then echo power:1; else echo power:0; fi ;;
    get.*) echo "$1:default" ;;
    set.power) if [ "$2" = 0 ]; then off; else on; fi; shift ;;
    set.reset) off; on; shift ;;
    set.*) shift ;;
    esac
    shift
done
