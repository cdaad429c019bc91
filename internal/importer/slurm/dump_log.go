package slurm

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os/user"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/internal/model/coverage"
)

// newerFields are tried in order. sacct has SegmentSize from 25.05, and SubmitLine from 21.08.
var newerFields = []string{",SegmentSize,SubmitLine", ",SubmitLine", ""}

// shortestQuery bounds the number of queries that a dump sends to slurmdbd.
const shortestQuery = time.Hour

// dumpedLog is the output of sacct for one or more periods, with each record once.
type dumpedLog struct {
	covers coverage.Coverage
	header []string
	rows   []string
	index  map[string]int // of rows, by the cells that identify a record
	users  map[string]bool

	dropped int // lines
}

func newLog() *dumpedLog { return &dumpedLog{index: map[string]int{}, users: map[string]bool{}} }

// fetchLog asks for the jobs of a period. Where MaxQueryTimeRange refuses that, it halves the length of its
// queries until they pass.
func fetchLog(ctx context.Context, since, now time.Time, a *slurm.Anonymizer) (*dumpedLog, error) {
	since, now = since.Truncate(time.Second), now.Truncate(time.Second)
	log, fields, length := newLog(), newerFields, now.Sub(since)
	for from := since; from.Before(now); {
		// In a federation, sacct may show the jobs of other clusters unless it gets --local.
		command := []string{"sacct", "-a", "-X", "-D", "-P", "-S", formatDate(from), "--local", "-o", slurm.SacctFields + fields[0]}
		to := from.Add(length)
		if to.Before(now) {
			command = append(command, "-E", formatDate(to))
		}
		data, err := output(ctx, command)
		tooWide := err != nil && strings.Contains(err.Error(), "Too wide of a date range")
		mayLackField := err != nil && !databaseError.MatchString(err.Error())
		switch {
		case tooWide && length >= 2*shortestQuery:
			length = (length / 2).Truncate(time.Second)
			continue
		case mayLackField && log.header == nil && len(fields) > 1:
			fields = fields[1:]
			continue
		case err != nil:
			return nil, err
		}
		if err := log.add(data, a); err != nil {
			return nil, err
		}
		from = to
	}
	log.covers = coverage.Coverage{From: since, To: now}
	if log.dropped > 0 {
		log.covers.Add(droppedRows(log.dropped))
	}
	return log, nil
}

// add takes the output of one query, without the commands of jobs. A job that spans several periods is in
// the output for each, and the last has its latest state.
func (l *dumpedLog) add(data []byte, a *slurm.Anonymizer) error {
	if len(bytes.TrimSpace(data)) == 0 {
		return errors.New("sacct printed nothing")
	}
	src, err := tableread.Open(bytes.NewReader(data), logFile, limits.InputBytes)
	if err != nil {
		return err
	}
	cleaned, err := slurm.CleanSacct(src, a)
	if err != nil {
		return err
	}
	l.header = cleaned.Header
	l.dropped += cleaned.Dropped
	earlier := len(l.rows)
	for _, row := range cleaned.Rows {
		cell := l.cellsOf(row)
		l.users[cell("User")] = true
		key := recordKey(cell)
		if i, known := l.index[key]; known && i < earlier {
			l.rows[i] = row
			continue
		}
		l.index[key], l.rows = len(l.rows), append(l.rows, row)
	}
	l.covers, err = coverage.Parse(cleaned.Annotations) // only the log of a dump has any
	return err
}

// cellsOf returns the cells of a row by column. That of a column which the log lacks is empty.
func (l *dumpedLog) cellsOf(row string) func(column string) string {
	cells := strings.Split(row, "|")
	return func(column string) string {
		if i := slices.Index(l.header, column); i >= 0 {
			return cells[i]
		}
		return ""
	}
}

// recordKey identifies an attempt, since a job gets a new time of submission when it is requeued.
func recordKey(cell func(column string) string) string { return cell("JobID") + "|" + cell("Submit") }

func (l *dumpedLog) text() []byte { return logText(l.covers, strings.Join(l.header, "|"), l.rows) }

func logText(covers coverage.Coverage, header string, rows []string) []byte {
	data := []byte(covers.Lines() + header + "\n")
	for _, row := range rows {
		data = append(append(data, row...), '\n')
	}
	return data
}

var privateData = regexp.MustCompile(`(?m)^PrivateData\s*= *(\S*)`)

// privateHoles returns what PrivateData hides from the user of the dump. config is the output of scontrol
// show config, and users is the number of users in the log.
func privateHoles(ctx context.Context, config []byte, users int) (holes []coverage.Hole) {
	// What sacct and sacctmgr show depends on slurmdbd.conf, whose settings come last.
	both, _ := output(ctx, []string{"sacctmgr", "-P", "show", "config"}) // without them, slurm.conf is the only sign
	_, database, _ := bytes.Cut(both, []byte("SlurmDBD configuration"))
	hides := func(config []byte, what string) bool {
		m := privateData.FindSubmatch(config)
		return m != nil && slices.Contains(list(string(m[1])), what)
	}
	if !privateData.Match(config) && !privateData.Match(database) {
		return nil
	}
	level := adminLevel(ctx)
	if level == "Operator" || level == "Administrator" {
		return nil
	}

	// The coordinator of an account sees several users, but not all.
	isRestricted := hides(database, "jobs") && level == "None"
	looksRestricted := (hides(database, "jobs") || hides(config, "jobs")) && users <= 1
	if isRestricted || looksRestricted {
		holes = append(holes, privateJobs)
	}
	var hidden []string
	for _, what := range []string{"accounts", "events", "reservations", "usage", "users"} {
		if hides(database, what) || hides(config, what) {
			hidden = append(hidden, what)
		}
	}
	if hidden != nil {
		holes = append(holes, coverage.Hole{Lacks: coverage.Objects,
			Detail: fmt.Sprintf("what PrivateData=%s hides of the site's rules: let an operator take the dump", strings.Join(hidden, ","))})
	}
	return holes
}

var privateJobs = coverage.Hole{Lacks: coverage.OtherUsers, Detail: "the jobs of other users, which PrivateData=jobs hides: let an operator take the dump"}

// adminLevel returns the AdminLevel of this process's user, or "" if the accounting does not show it.
func adminLevel(ctx context.Context) string {
	me, err := user.Current()
	if err != nil {
		return ""
	}
	level, err := output(ctx, []string{"sacctmgr", "-P", "show", "user", "name=" + me.Username, "format=AdminLevel", "-n"})
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(level))
}

func formatDate(t time.Time) string { return t.UTC().Format("2006-01-02T15:04:05") }

func droppedRows(rows int) coverage.Hole {
	return coverage.Hole{Lacks: coverage.Jobs, Detail: text.Count(rows, "line") + " of sacct whose columns could not be told apart"}
}
