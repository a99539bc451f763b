# Prints a file as it is after the edits. Arguments: the file, then four words an edit.
#
# The file is held in `text`, since nothing may be written where a change is only asked about. What
# $(...) takes ends in a dot, without which it would lose its empty lines at the end.
#
# Programs only find places and take the text apart; the shell itself sees to it that nothing is
# missing. Where one of them does not do its work, the status is 2 and nothing is printed.
futago_edited() (
  set -f
  export LC_ALL=C
  nl='
'
  cr=$(printf '\r')
  text=$(cat -- "$1" && echo .) || futago_broken
  text=${text%.}
  shift
  while [ $# != 0 ]; do
    "futago_edit_$1" "$2" "$3" "$4"
    shift 4
  done
  printf %s "$text"
)

futago_broken() {
  echo "cat, grep, sed or tail does not do its work on this host: nothing was edited" >&2
  exit 2
}

# Puts the number of the first line that grep finds into `at`, and those of the others into `more`;
# nothing where there is none.
futago_find() {
  at= more=
  found=$(printf %s "$text" | grep -n "$@")
  case $?:$found in 0:[0-9]*:* | 1:) ;; *) futago_broken ;; esac
  IFS=$nl
  for line in $found; do
    if [ -z "$at" ]; then at=${line%%:*}; else more="$more ${line%%:*}"; fi
  done
  unset IFS
}

# Takes the text apart into `head`, COUNT lines (`gone`) and `rest`. Arguments: the number of the
# first of these lines, COUNT.
futago_split() {
  gone=.
  head=$(printf %s "$text" | sed "$1,\$d" && echo .) &&
    rest=$(printf %s "$text" | tail -n "+$(($1 + $2))" && echo .) || futago_broken
  if [ "$2" != 0 ]; then
    gone=$(printf %s "$text" | sed -n "$1,$(($1 + $2 - 1))p" && echo .) || futago_broken
  fi
  head=${head%.} gone=${gone%.} rest=${rest%.}
  [ "$head$gone$rest" = "$text" ] || futago_broken
}

# Puts lines in the place of COUNT others. Arguments: the number of the first, nothing for the end;
# COUNT; the lines.
futago_put() {
  if [ -n "$1" ]; then
    futago_split "$1" "$2"
  else
    head=$text rest=
  fi
  # A last line may lack its line break.
  case $head in '' | *"$nl") ;; *) head=$head$nl ;; esac
  text=$head$3$nl$rest
}

# An editor might have indented a mark, or saved the file with CRLF.
futago_find_mark() {
  futago_find -x "[[:blank:]]*# futago $1 $2[[:space:]]*"
}

futago_edit_unblock() {
  while :; do
    futago_find_mark "$1" begin
    begin=$at
    futago_find_mark "$1" end
    [ -n "$begin$at" ] || break
    wrong=$begin
    if [ -n "$begin" ] && [ -n "$at" ] && [ "$begin" -lt "$at" ]; then
      futago_split "$begin" $((at - begin + 1))
      case ${gone#?} in *"$nl"*"# futago $1 begin"*) ;; *) wrong= ;; esac
    elif [ -z "$begin" ] || { [ -n "$at" ] && [ "$at" -lt "$begin" ]; }; then
      wrong=$at
    fi
    if [ -n "$wrong" ]; then
      echo "the marks of block $1 do not match at line $wrong" >&2
      exit 3
    fi
    text=$head$rest
  done
}

futago_edit_block() {
  lines=$3
  case $lines in '' | *"$nl") ;; *) lines=$lines$nl ;; esac
  lines="# futago $1 begin$nl$lines# futago $1 end"
  # Usually the block is there already, and no program has to be started.
  case $nl$text in
    *"# futago $1 begin"*"# futago $1 begin"* | *"# futago $1 end"*"# futago $1 end"*) ;;
    *"$nl$lines$nl"*) return 0 ;;
  esac
  futago_find_mark "$1" begin
  place=$at crlf=no
  case $text in *"# futago $1 begin$cr$nl"*) crlf=yes ;; esac
  futago_edit_unblock "$1"
  if [ -z "$place" ] && [ -n "$2" ]; then
    futago_find -E -- "$2"
    place=$at
  fi
  if [ "$crlf" = yes ]; then
    lines=$(printf '%s\n' "$lines" | sed "s/\$/$cr/") || futago_broken
  fi
  futago_put "$place" 0 "$lines"
}

futago_edit_last_block() {
  futago_edit_unblock "$1"
  [ -z "$3" ] || futago_edit_block "$1" '' "$3"
}

futago_edit_unset() {
  futago_find -i "^[[:blank:]]*$1[[:blank:]=]"
  for other in $at $more; do
    futago_split "$other" 1
    text=$head#$gone$rest
  done
}

futago_edit_setting() {
  case $2 in
    *=*) sets="$1[[:blank:]]*=" comment='#[[:blank:]]*' ;;
    # A word of prose after `#` must not pass for a setting: only `#KEY` without a space counts.
    *) sets="$1\\([[:blank:]]\\|\$\\)" comment='#' ;;
  esac
  futago_find "^[[:blank:]]*$sets"
  [ "$found" != "$at:$1$2$3" ] || return 0
  place=$at
  for other in $more; do
    futago_split "$other" 1
    text=$head#$gone$rest
  done
  if [ -z "$place" ]; then
    futago_find "^[[:blank:]]*$comment$sets"
    place=$at
  fi
  if [ -n "$place" ]; then
    futago_split "$place" 1
    case $gone in "$1$2$3" | "$1$2$3$nl" | "$1$2$3$cr$nl") return ;; esac
    text=$head$1$2$3$nl$rest
  else
    futago_put '' 0 "$1$2$3"
  fi
}

# The words go to the end of a setting KEY=WORD WORD of the section, or into a new one behind the
# section's last line that is neither empty nor a comment.
futago_edit_words() {
  futago_find "^\\[$1]"
  [ -n "$at" ] || return 0
  top=$at
  whole=$text
  futago_split $((top + 1)) 0
  text=$rest
  futago_find '^\['
  if [ -n "$at" ]; then
    futago_split "$at" 0
    text=$head
  fi
  futago_find "^[[:blank:]]*$2[[:blank:]]*="
  place=${more##* }
  place=${place:-$at}
  futago_find '^[^#;[:blank:]]'
  last=${more##* }
  last=${last:-${at:-0}}
  text=$whole
  if [ -z "$place" ]; then
    futago_put $((top + last + 1)) 0 "$2=$3"
    return
  fi
  futago_split $((top + place)) 1
  line=${gone%"$nl"}
  for word in $3; do
    case " ${line#*=} " in
      *" $word "*) ;;
      *) line="$line $word" ;;
    esac
  done
  text=$head$line${gone#"${gone%"$nl"}"}$rest
}
