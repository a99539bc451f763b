# shellcheck shell=bash
# Written by Futago, the same on both nodes. To undo: futago remove.
# shellcheck disable=SC2154 # futago-backup.sh sets the paths.
# What the time index means. Periods form a stretch while their times continue each other: across a failover, and
# across a clock that was set and then set back, whose times are corrected. Within a stretch, times rise with the WAL.
# Period 0 is the WAL from before the index.

# shellcheck disable=SC2016 # This is awk's code.
readonly POSITION_FUNCTIONS='
  function hexadecimal(digits, sum, n) {
    for (n = 1; n <= length(digits); n++) sum = sum * 16 + index("0123456789ABCDEF", substr(digits, n, 1)) - 1
    return sum
  }

  function wal_position(text, halves) {
    split(text, halves, "/")
    return hexadecimal(halves[1]) * 4294967296 + hexadecimal(halves[2])
  }
'

# shellcheck disable=SC2016 # This is awk's code.
readonly PERIOD_FUNCTIONS=$POSITION_FUNCTIONS'
  function absolute(value) { return value < 0 ? -value : value }

  # A period can have records from lowest to highest, and has all of them from start to end.
  function read_periods(line, field, is_same_history) {
    periods = 0
    while ((getline line <time_index) > 0) {
      if (split(line, field, " ") != 8) continue
      history[++periods] = field[2] " " field[3]
      is_same_history = periods == 1 || history[periods] == history[periods - 1]
      is_step[periods] = field[1] == "step"
      timeline[periods] = field[3] + 0
      lowest[periods] = periods == 1 ? field[5] + 0 : field[4] + 0
      start[periods] = field[5] + 0
      since[periods] = field[7] + 0
      offset[periods] = is_step[periods] ? offset[periods - 1] + field[8] : 0
      end[periods - 1] = is_same_history ? lowest[periods] : ENDLESS
      highest[periods - 1] = is_same_history ? start[periods] : ENDLESS
      until[periods - 1] = field[6] + 0
    }
    close(time_index)
    end[periods] = highest[periods] = ENDLESS
    until[periods] = now * 1000 > since[periods] ? now * 1000 : since[periods]
  }

  # The clock that ran longer was the right one.
  function correct_returned_steps(n, earlier, between) {
    for (n = 1; n <= periods; n++) {
      steady_since[n] = !is_step[n] && absolute(since[n] - until[n - 1]) < 3600000 ? steady_since[n - 1] : since[n]
      for (earlier = n - 1; earlier >= 0 && is_step[earlier + 1]; earlier--) {
        if (earlier == n - 1 || error[earlier] || absolute(offset[n] - offset[earlier]) > SAME_CLOCK) continue
        if (since[n] - until[earlier] > until[earlier] - steady_since[earlier]) continue
        for (between = earlier + 1; between <= n; between++) {
          error[between] = between < n ? offset[between] - offset[earlier] : 0
          continues[between] = 1
        }
        steady_since[n] = steady_since[earlier]
        break
      }
    }
  }

  # If a later clock is back at a time before a start, that start had a wrong clock, and was no downtime.
  function join_starts(n, later) {
    for (n = 1; n <= periods; n++) {
      if (is_step[n]) continue
      continues[n] = since[n] >= until[n - 1] - SAME_CLOCK
      for (later = n + 1; later <= periods; later++) {
        if (!error[later] && since[later] >= until[n - 1] && since[later] < since[n] - SAME_CLOCK) continues[n] = 0
      }
      if (continues[n]) until[n - 1] = since[n]
    }
  }

  BEGIN {
    ENDLESS = 2 ^ 62
    SAME_CLOCK = 2000
    # A time that is further from that of its period comes from a clock that nobody has noticed.
    DATING_TOLERANCE = 600000
    read_periods()
    correct_returned_steps()
    join_starts()
    for (n = stretches = 0; n <= periods; n++) {
      if (n && !continues[n]) stretch_from[++stretches] = int((since[n] + 999) / 1000)
      stretch[n] = stretches
      stretch_to[stretches] = int(until[n] / 1000)
    }
  }

  # Limits date_record to the periods that can have records of that timeline between two positions.
  function select_periods(own_timeline, first, last, n) {
    # The WAL of a timeline from before the index can reach beyond the start of the index.
    end[0] = highest[0] = periods && own_timeline >= timeline[1] ? start[1] : ENDLESS
    for (n = candidates = 0; n <= periods; n++) {
      if (timeline[n] <= own_timeline && lowest[n] <= last && first <= highest[n]) candidate[++candidates] = n
    }
  }

  # Sets period to the one whose clock has written that time at that position. Fails if none fits.
  function date_record(position, time, each, n, from, to, distance, nearest) {
    nearest = ENDLESS
    period = 0
    for (each = 1; each <= candidates; each++) {
      n = candidate[each]
      if (position < lowest[n] || position >= highest[n]) continue
      from = position >= end[n] && is_step[n + 1] ? until[n] : since[n]
      to = position < start[n] ? since[n] : until[n]
      distance = time < from ? from - time : time > to ? time - to : 0
      if (distance <= nearest) {
        nearest = distance
        period = n
      }
    }
    return nearest <= DATING_TOLERANCE
  }
'

# with_periods PROGRAM [OPTION...]: runs awk with those functions. Needs $time_index.
with_periods() {
  TZ=UTC awk -v "time_index=$time_index" -v "now=$(now)" "${@:2}" "$PERIOD_FUNCTIONS$1"
}

# Prints "period FROM TO" for each stretch, in seconds, unless there is only one.
print_stretches() {
  with_periods 'BEGIN { for (n = 0; stretches && n <= stretches; n++) printf "period %.0f %.0f\n", stretch_from[n], stretch_to[n] }'
}

# Corrects the times of the backups in a catalog, and adds "stretch LABEL NUMBER PERIOD" for each.
date_backups() {
  # shellcheck disable=SC2016 # This is awk's code.
  with_periods '
    $1 == "wal" { position = wal_position($5); select_periods(hexadecimal(substr($3, 1, 8)), position, position) }
    $1 == "backup" {
      date_record(position, $4 * 1000)
      $3 = sprintf("%.0f", $3 - error[period] / 1000)
      $4 = sprintf("%.0f", $4 - error[period] / 1000)
      print "stretch", $2, stretch[period], period
    }
    { print }'
}

# read_target TIME[#OCCURRENCE]: sets target_microseconds and target_stretch.
read_target() {
  local occurrence='' stretches
  [[ $1 != *'#'* ]] || occurrence=${1##*'#'}
  target_microseconds=$(date -d "${1%'#'*}" +%s%6N) || exit
  # The clock of a standby or of a new host can be behind.
  mapfile -t stretches < <(with_periods 'BEGIN {
      for (n = 0; n <= stretches; n++) {
        if (target >= stretch_from[n] * 1e6 && (target <= stretch_to[n] * 1e6 || (n == stretches && !found))) print (found = n "")
      }
    }' -v "target=$target_microseconds")
  ((${#stretches[@]} > 0)) || fail_with skipped
  if ((${#stretches[@]} == 1)); then
    target_stretch=${stretches[0]}
  else
    [[ $occurrence =~ ^[1-9]$ && $occurrence -le ${#stretches[@]} ]] || fail_with ambiguous "${#stretches[@]}"
    target_stretch=${stretches[occurrence - 1]}
  fi
}

# judge_commits SEGMENT SEGMENT_BYTES: reads the output of pg_waldump, and judges the commits that begin in that segment
# against the target: before, after or undated. Prints one line for each run of the same verdict:
#   VERDICT FIRST_POSITION FIRST_TIME LAST_POSITION LAST_TIME
judge_commits() {
  # shellcheck disable=SC2016 # This is awk's code.
  with_periods '
    function end_run() {
      if (run != "") printf "%s %.0f %.0f %.0f %.0f\n", run, first_position, first_time, last_position, last_time
    }
    BEGIN {
      beyond = hexadecimal(substr(segment, 9, 8)) * 4294967296 + (hexadecimal(substr(segment, 17, 8)) + 1) * size
      select_periods(hexadecimal(substr(segment, 1, 8)), beyond - size, beyond)
      if (wanted == stretches && until[periods] < target / 1000) until[periods] = target / 1000
    }
    /^rmgr: Transaction .*, desc: (COMMIT|PREPARE|ABORT_PREPARED)/ && match($0, /[0-9]+-[0-9][0-9]-[0-9][0-9] [0-9:]+\.[0-9]+ /) {
      split(substr($0, RSTART, RLENGTH - 1), stamp, ".")
      if (stamp[1] != second) {
        second = stamp[1]
        gsub(/[-:]/, " ", stamp[1])
        seconds = mktime(stamp[1])
      }
      match($0, /lsn: [0-9A-F\/]+/)
      position = wal_position(substr($0, RSTART + 5, RLENGTH - 5))
      if (position >= beyond) next
      time = seconds * 1e6 + stamp[2]
      verdict = "undated"
      if (date_record(position, time / 1000)) {
        time -= error[period] * 1000
        verdict = stretch[period] > wanted + 0 || (stretch[period] == wanted && time > target + 0) ? "after" : "before"
      }
      if (verdict != run) {
        end_run()
        run = verdict
        first_position = position
        first_time = time
      }
      last_position = position
      last_time = time
    }
    END { end_run() }' -v "segment=$1" -v "size=$2" -v "target=$target_microseconds" -v "wanted=$target_stretch"
}
