package traces

import (
	"errors"
	"math"
	"regexp"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// A clue tells the columns that may hold a field by the words of their names, and by their values.
type clue struct {
	names    []*regexp.Regexp // the first that matches a column rules out the later ones
	excluded *regexp.Regexp   // the name is that of another quantity
	holds    func(r *reading, cell string) bool
}

func patterns(list ...string) []*regexp.Regexp { return lists.Map(list, regexp.MustCompile) }

const ofOtherQuantity = `%|\b(id|ids|index|list|price|cost|rate|util\w*|mem\w*|energy|power|max|limit|predict\w*|estimat\w*)\b`

var (
	noPointInTime = regexp.MustCompile(ofOtherQuantity + `|delay|wait|gap|inter ?arr|\b(dur|by\b|user|hour of|day of|startup|count|num)`)
	noCount       = regexp.MustCompile(ofOtherQuantity + `|\b(h|hrs?|hours?|min\w*|sec\w*|time|type|model|milli|gb|free|n?cpus?|n?cores?)\b|[gc]puh`)
)

var clues = map[string]clue{
	"submit": {patterns(`subm|arriv|creat|queued|enqueu|\bqtime`, `^(time ?stamp|when|date ?time)( [a-z]{1,3})?$`), noPointInTime, (*reading).isPointInTime},
	"start":  {patterns(`start|\bbeg[iau]n|launch|dispatch`), noPointInTime, (*reading).isPointInTime},
	"end":    {patterns(`\bend|finish|complet|\bstop|terminat`), noPointInTime, (*reading).isPointInTime},
	"duration": {patterns(`\bdur|\brun(ning|time)?\b|elaps|\bexec|\bwall.* used|used.* wall`, `latency|\btook|^(job )?len|^(sec(ond)?s|min(ute)?s|hours|hrs)$`),
		regexp.MustCompile(ofOtherQuantity + `|\b(per|req\w*|wait\w*|queue\w*|delay|n?[gc]pus?|cores?|nodes?|count|number|start|end)\b`), (*reading).isDuration},
	"gpus": {patterns(`gpu|\bcards?\b|accel|\b(num|n) ?accs?\b|\bdevices?\b|\bgres\b|\btres per (node|job)`), noCount, (*reading).isAmountOfGPUs},
	"pods": {patterns(`\bn?(nodes|hosts|servers|machines|workers)\b|\bnode ?(count|num|cnt|ct)|\b(num|n) node\b`), noCount, (*reading).isAmount},
}

var (
	wordStart = regexp.MustCompile(`([a-z])([A-Z])`)
	nonWord   = regexp.MustCompile(`[^\pL\d%/]+`)
	allocated = regexp.MustCompile(`alloc|\bused\b`)
	requested = regexp.MustCompile(`\breq`)
	perNode   = regexp.MustCompile(`/|\b(per|pro|par|each)\b|pernode`)
)

// inWords spells the name of a column in lower case, with a blank between its words.
func inWords(name string) string {
	return strings.TrimSpace(nonWord.ReplaceAllString(strings.ToLower(wordStart.ReplaceAllString(name, "$1 $2")), " "))
}

func isPerNode(name string) bool {
	words := inWords(name)
	return perNode.MatchString(words) && !strings.Contains(words, "per job")
}

func countsNodes(name string) bool {
	return clues["pods"].names[0].MatchString(inWords(name)) && !clues["gpus"].names[0].MatchString(inWords(name))
}

func isPlainNumber(cell string) bool { return tableread.IsNumber(strings.Replace(cell, ",", ".", 1)) }

func (r *reading) isAmount(cell string) bool {
	const most = 1e6
	n, err := strconv.ParseFloat(strings.Replace(cell, ",", ".", 1), 64)
	return err == nil && n >= 0 && n <= most && (n < 1 || n == math.Trunc(n))
}

func (r *reading) isAmountOfGPUs(cell string) bool { return r.isAmount(parseGPUCell(cell).number) }

func (r *reading) isDuration(cell string) bool {
	ns, err := parseDuration(strings.Replace(cell, ",", ".", 1), minute)
	return err == nil && ns >= 0 || isPlainNumber(cell) && !isUnixTime(cell)
}

func (r *reading) isPointInTime(cell string) bool {
	if isPlainNumber(cell) {
		return true
	}
	_, _, err := r.table.DateIn(cell, r.Location)
	return !errors.Is(err, tableread.ErrNoDate)
}

func isUnixTime(cell string) bool {
	whole, _, _ := strings.Cut(cell, ".")
	return tableread.IsNumber(whole) && (len(whole) == 10 || tableread.UnitOfUnixTime(whole) != 0)
}
