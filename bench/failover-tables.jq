# Turns the rows of failover.sh into Markdown tables, followed by the runs that failed. Needs the variables $keys and $repeats.

def median: sort | (.[(length - 1) / 2 | floor] + .[length / 2 | floor]) / 2;

# Formats milliseconds as seconds with two decimals.
def seconds: (. / 10 | round) as $hundredths | "\($hundredths / 100 | floor).\($hundredths % 100 + 100 | tostring | .[1:])";

# The lost writes of all clients, including the one that is isolated with the primary.
def lost: [.acknowledgedLost, .directLost, .confirmedLost] | add;

def runs($drill): [.runs[] | select(.name == $drill)];

# Formats the median of some numbers, and their maximum if that differs.
def spread(format; $unit):
  map(values) | if . == [] then "" else
    (median | format) as $median | (max | format) as $max | $median + $unit + (if $max == $median then "" else " (\($max))" end)
  end;

def duration($drill; measurement): runs($drill) | map(measurement) | spread(seconds; " s");

def loss($drill): runs($drill) | map(lost) | spread(round | tostring; "");

def write_gap($drill):
  duration($drill; .writeGapMs) + (if runs($drill) | . != [] and all(.writeGapMs and .promoteMs == null) then ", with no failover" else "" end);

# A row's cells by heading. With keys, only the crash is measured.
def cells:
  {
    "Settings of": .title,
    (if .topology == "sentinel" then "`down-after`" else "`node-timeout`" end): "\(.timeout / 1000) s",
    "Graceful: write gap": write_gap("graceful"),
    "Graceful: lost": loss("graceful"),
    "Crash: server gap": duration("crash"; .serverGapMs),
    "Crash: write gap": write_gap("crash"),
    "Crash: lost": loss("crash"),
    "Partition: write gap": write_gap("partition"),
    "Partition: two primaries": duration("partition"; .twoPrimariesMs),
    "Partition: lost": loss("partition")
  }
  | with_entries(select($keys == 0 or (.key | test("^(Graceful|Partition)") | not)));

def line: "| " + join(" | ") + " |";

def table: map(cells) | (.[0] | keys_unsorted | line, "|" + "---|" * length), (.[] | [.[]] | line);

"Medians of \($repeats), with the maximum in brackets\(if $keys > 0 then ", with \($keys) keys" else "" end).",
((map(select(.topology == "sentinel")), map(select(.topology == "cluster"))) | select(. != []) | "", table),
(
  [.[] | "- \(.topology), \(.title), " + (.runs[] | select(.status != "passed") | "\(.name): \(.detail)")]
  | select(. != []) | "", "Runs that did not pass. The default budgets also apply to the other charts.", "", .[]
)
