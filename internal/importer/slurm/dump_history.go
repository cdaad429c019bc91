package slurm

import (
	"bytes"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/staging"
)

// earlierDump is what a folder holds before a dump. Slurm may have purged its records since, so the next dump takes
// over those that it lacks.
type earlierDump struct {
	dir   string
	files map[string][]byte // by name
	log   *dumpedLog
	// obstacle says why the next dump cannot take over any record, and is empty if it can.
	obstacle string
}

var leadingNode = regexp.MustCompile(`^NodeName=(\S+)`)

func (d Dump) readEarlier(dir string) (*earlierDump, error) {
	files, err := staging.ReadListed(dir, ".txt")
	if err != nil {
		return nil, err
	}
	e := &earlierDump{dir: dir, files: map[string][]byte{}, log: newLog()}
	for _, f := range files {
		e.files[f.Name] = f.Data
	}
	if log := e.files[logFile]; len(log) > 0 {
		if err := e.log.add(log, nil); err != nil {
			return nil, fmt.Errorf("%s: %w", dir, err)
		}
	}

	switch {
	case d.Anonymize || e.isAnonymous():
		e.obstacle = "--anonymize numbers the names of each dump anew: use a --since that reaches those jobs"
	case e.log.covers.To.IsZero():
		e.obstacle = "it does not say which period it covers: use a --since that reaches those jobs"
	case e.log.covers.To.Before(d.Since):
		e.obstacle = "it ends before the new log begins: use --since " + e.log.covers.To.Format(time.DateOnly)
	}
	return e, nil
}

func (e *earlierDump) isAnonymous() bool {
	node := leadingNode.FindSubmatch(e.files[nodesFile])
	return node != nil && slurm.IsAlias(string(node[1]))
}

// checkCluster refuses the configuration of another cluster.
func (e *earlierDump) checkCluster(config []byte) error {
	before, now := clusterOf(e.files[configFile]), clusterOf(config)
	areKnown := before != "" && now != "" && !e.isAnonymous()
	if areKnown && !strings.EqualFold(before, now) {
		return fmt.Errorf("%s has a dump of the cluster %s, and this is %s, so nothing was written: give another folder as --out", e.dir, before, now)
	}
	return nil
}

// completeTable adds the earlier events or reservations that a table of sacctmgr lacks. It takes only those that had
// ended, since the others may have changed.
func (e *earlierDump) completeTable(name string, table []byte) []byte {
	header, rows, _ := strings.Cut(string(e.files[name]), "\n")
	endColumn := slices.Index(strings.Split(header, "|"), "TimeEnd")
	if e.obstacle != "" || endColumn < 0 || !bytes.HasPrefix(table, []byte(header+"\n")) {
		return table
	}
	known := map[string]bool{}
	for row := range strings.Lines(string(table)) {
		known[row] = true
	}
	completed, dumpedAt := []byte(header+"\n"), formatDate(e.log.covers.To)
	for row := range strings.Lines(rows) {
		cells := strings.Split(row, "|")
		hadEnded := endColumn < len(cells) && cells[endColumn] <= dumpedAt // dates sort as text, and before "Unknown"
		if hadEnded && !known[row] {
			completed = append(completed, row...)
		}
	}
	return append(completed, table[len(header)+1:]...)
}

// completeLog adds the earlier jobs that a log lacks, or fails if it cannot.
func (e *earlierDump) completeLog(log *dumpedLog) error {
	var lost []string
	for _, row := range e.log.rows {
		cell := e.log.cellsOf(row)
		_, isKnown := log.index[recordKey(cell)]
		// A pending job is no history, and the id of a pending array changes with each task that starts.
		if !isKnown && cell("State") != "PENDING" {
			lost = append(lost, row)
		}
	}
	if lost == nil {
		return nil
	}

	obstacle := e.obstacle
	for _, column := range e.log.header {
		if obstacle == "" && !slices.Contains(log.header, column) {
			obstacle = "sacct has not printed its column " + column + ": try again later"
		}
	}
	if obstacle != "" {
		return fmt.Errorf("%s has %s that this dump would lose, so nothing was written; %s, or give another folder as --out",
			filepath.Join(e.dir, logFile), text.Count(len(lost), "job"), obstacle)
	}

	// A newer Slurm has more columns.
	for i, row := range lost {
		cells := lists.Map(log.header, e.log.cellsOf(row))
		lost[i] = strings.Join(cells, "|")
	}
	log.rows = append(lost, log.rows...)
	log.covers.Add(e.log.covers.Holes...)
	if e.log.covers.From.Before(log.covers.From) {
		log.covers.From = e.log.covers.From
	}
	return nil
}
