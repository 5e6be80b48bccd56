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

# A row's cells for one drill, by heading.
def cells($drill):
  {"Topology": .topology, "Settings of": .title, "Detection time": "\(.timeout / 1000) s"}
  + (if $drill == "crash" then {"Server gap": duration($drill; .serverGapMs)} else {} end)
  + {"Write gap": write_gap($drill)}
  + (if $drill == "partition" then {"Two primaries": duration($drill; .twoPrimariesMs)} else {} end)
  + {"Lost": loss($drill)}
  | if $drill == "graceful" then del(."Detection time") else . end;

def line: "| " + join(" | ") + " |";

def table: (.[0] | keys_unsorted | line, "|" + "---|" * length), (.[] | [.[]] | line);

"Medians of \($repeats), with the maximum in brackets\(if $keys > 0 then ", with \($keys) keys" else "" end).",
(("graceful", "crash", "partition") as $drill | map(select(runs($drill) != []) | cells($drill)) | select(. != []) | "", "`\($drill)`:", "", table),
(
  [.[] | "- \(.topology), \(.title), " + (.runs[] | select(.status != "passed") | "\(.name): \(.detail)")]
  | select(. != []) | "", "Runs that did not pass. The default budgets also apply to the other charts.", "", .[]
)
