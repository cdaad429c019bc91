package slurm

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/format/tableread"
)

// SubmitLine is the scheduling options of the command that submitted a job, by their long names. An
// option without a value has "". Options in #SBATCH lines are not part of the command.
type SubmitLine map[string]string

// schedulingOptions are the options that can change when or where a job runs. No other is kept, since
// commands, paths and environment variables may be secret.
var schedulingOptions = setOf("account array begin constraint contiguous cpus-per-gpu cpus-per-task deadline dependency " +
	"exclude exclusive gpus gpus-per-node gpus-per-task gres hold licenses mem mem-per-cpu mem-per-gpu nice no-requeue " +
	"nodelist nodes ntasks ntasks-per-node oversubscribe partition prefer priority qos requeue reservation segment " +
	"spread-job switches time time-min")

// withoutValue are the options of sbatch, srun and salloc that never take the next word as their value.
var withoutValue = setOf("bell contiguous disable-status exact exclusive get-user-env hold ignore-pbs immediate " +
	"kill-on-bad-exit label multi-prog nice no-allocate no-bell no-kill no-requeue no-shell overcommit overlap oversubscribe " +
	"parsable preserve-env propagate pty quiet quit-on-interrupt reboot requeue spread-job test-only unbuffered " +
	"use-min-nodes verbose wait x11 consolidate-segments oom-kill-step resv-ports spread-segments stepmgr")

var shortOptions = map[byte]string{
	'A': "account", 'a': "array", 'b': "begin", 'C': "constraint", 'c': "cpus-per-task", 'd': "dependency",
	'G': "gpus", 'H': "hold", 'I': "immediate", 'K': "kill-on-bad-exit", 'k': "no-kill", 'L': "licenses", 'l': "label",
	'N': "nodes", 'n': "ntasks", 'O': "overcommit", 'p': "partition", 'Q': "quiet", 'q': "qos", 's': "oversubscribe",
	't': "time", 'u': "unbuffered", 'v': "verbose", 'W': "wait", 'w': "nodelist", 'x': "exclude",
	'E': "preserve-env", 'X': "disable-status", 'Z': "no-allocate",
}

func setOf(names string) map[string]bool {
	set := map[string]bool{}
	for name := range strings.FieldsSeq(names) {
		set[name] = true
	}
	return set
}

// ParseSubmitLine reads sacct's SubmitLine. Slurm joins the arguments without quotes, so reading stops
// at the first word that is no option, and at --wrap: what follows belongs to the user's program.
func ParseSubmitLine(line string) SubmitLine {
	words := strings.Fields(line)
	if len(words) < 2 || !slices.Contains([]string{"sbatch", "srun", "salloc"}, path.Base(words[0])) {
		return nil
	}
	options := SubmitLine{}
	for i := 1; i < len(words); i++ {
		name, value, attached, ok := splitOption(words[i])
		if !ok || name == "wrap" {
			break
		}
		// An option that is not known here may have no value.
		nextIsValue := i+1 < len(words) && (schedulingOptions[name] || !strings.HasPrefix(words[i+1], "-"))
		if !attached && !withoutValue[name] && nextIsValue {
			i++
			value = words[i]
		}
		if schedulingOptions[name] {
			options[name] = strings.Trim(value, `"'`)
		}
	}
	return options
}

// splitOption splits --name=value, --name, -Nvalue or -N. The name of an unknown short option is "".
func splitOption(word string) (name, value string, attached, ok bool) {
	if len(word) < 2 || word[0] != '-' || word == "--" {
		return "", "", false, false
	}
	if word[1] != '-' {
		return shortOptions[word[1]], word[2:], len(word) > 2, true
	}
	name, value, attached = strings.Cut(word[2:], "=")
	if strings.HasPrefix(name, "dep") && strings.HasPrefix("dependency", name) {
		name = "dependency" // Slurm accepts abbreviations, and --depend is widespread
	}
	return name, value, attached, true
}

// Has reports whether the command has an option.
func (l SubmitLine) Has(name string) bool {
	_, ok := l[name]
	return ok
}

// String returns a command with only these options, from which ParseSubmitLine reads them again.
func (l SubmitLine) String() string {
	if len(l) == 0 {
		return ""
	}
	words := []string{"sbatch"}
	for _, name := range slices.Sorted(maps.Keys(l)) {
		if l[name] == "" && withoutValue[name] {
			words = append(words, "--"+name)
		} else {
			words = append(words, "--"+name+"="+l[name])
		}
	}
	return strings.Join(words, " ")
}

// Count returns the value of an option as a whole number that is not negative, or 0.
func (l SubmitLine) Count(name string) int32 { return wholeNumber(l[name]) }

func wholeNumber(s string) int32 {
	n, err := strconv.ParseInt(s, 10, 32)
	if err != nil {
		return 0
	}
	return int32(max(0, n))
}

// Nice returns the value of --nice, which is 100 if the option has none.
func (l SubmitLine) Nice() int32 {
	if l.Has("nice") && l["nice"] == "" {
		return 100
	}
	n, err := strconv.ParseInt(l["nice"], 10, 32)
	if err != nil {
		return 0
	}
	return int32(n)
}

// GPUs returns the GPUs that the options ask for on a number of nodes, and their type if they name one.
func (l SubmitLine) GPUs(nodes int64) (count int64, gpuType string) {
	var perNode []string
	for item := range strings.SplitSeq(l["gres"], ",") {
		name, request, _ := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(item, "gres/"), "gres:"), ":")
		if name == "gpu" {
			perNode = append(perNode, cmp.Or(request, "1"))
		}
	}
	tasks := cmp.Or(int64(l.Count("ntasks")), nodes*int64(l.Count("ntasks-per-node")), nodes)
	requests, times := strings.Join(perNode, ","), nodes
	switch {
	case l["gpus"] != "":
		requests, times = l["gpus"], 1
	case l["gpus-per-node"] != "":
		requests = l["gpus-per-node"]
	case requests == "":
		requests, times = l["gpus-per-task"], tasks
	}

	// A request is COUNT, TYPE:COUNT or TYPE.
	for request := range strings.FieldsFuncSeq(requests, func(c rune) bool { return c == ',' }) {
		kind, number, hasBoth := strings.Cut(request, ":")
		switch {
		case hasBoth:
		case tableread.Digits(request):
			kind, number = "", request
		default:
			number = "1"
		}
		if count > 0 && kind != gpuType {
			kind = ""
		}
		count, gpuType = min(count+min(times, maxCount)*int64(wholeNumber(number)), maxCount), kind
	}
	if count == 0 {
		return 0, ""
	}
	return count, gpuType
}

// ArrayLimit returns the N of --array=0-9%N, or 0.
func (l SubmitLine) ArrayLimit() int32 {
	_, limit, _ := strings.Cut(l["array"], "%")
	return wholeNumber(limit)
}

// Switches returns the parts of --switches=COUNT@WAIT. A missing one is 0.
func (l SubmitLine) Switches() (count int32, wait time.Duration) {
	number, longest, _ := strings.Cut(l["switches"], "@")
	return wholeNumber(number), optionTime(longest)
}

// optionTime reads a time span, up to a year.
func optionTime(s string) time.Duration {
	return time.Duration(min(secondsIn(s), 365*86400)) * time.Second
}

// JobDependency is one job of --dependency.
type JobDependency struct {
	Kind  string // such as afterok
	Job   string // "" for singleton
	Delay time.Duration
}

// Dependencies returns the jobs of --dependency, and whether one of them is enough.
func (l SubmitLine) Dependencies() (list []JobDependency, anyOf bool) {
	value := l["dependency"]
	isSeparator := func(r rune) bool { return r == ',' || r == '?' }
	for item := range strings.FieldsFuncSeq(value, isSeparator) {
		kind, jobs, hasJobs := strings.Cut(item, ":")
		switch {
		case item == "singleton":
			list = append(list, JobDependency{Kind: item})
			continue
		case !hasJobs:
			kind, jobs = "afterany", item // the old form has only the id
		}
		for job := range strings.SplitSeq(jobs, ":") {
			id, minutes, _ := strings.Cut(job, "+")
			list = append(list, JobDependency{kind, strings.TrimSuffix(id, "_*"), optionTime(minutes)})
		}
	}
	return list, strings.Contains(value, "?")
}
