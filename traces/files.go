package traces

import (
	"bytes"
	"cmp"
	"io"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/slurm"
)

// Several files are read as one table, so that a job may continue in the next file and a record that two exports
// share counts once.

// probedRows are the rows at the top of a file that give it its place in the log.
const probedRows = 200

// inLogOrder sorts the files of a log by their first submissions. A job's random draws follow from its row, and
// so the jobs get the rows that they had before the log was cut, however the files are named or listed.
func (r *reading) inLogOrder(files []File) []File {
	if len(files) == 1 {
		return files
	}
	type probed struct {
		File
		submits []int64
		firstID string
		layout  uint64
		head    bytes.Buffer // what the probe has consumed
	}
	options := r.Options
	options.More, options.Arrivals, options.GPUJobsOnly, options.proposalOptions = nil, "", false, proposalOptions{}
	all, rising := make([]*probed, len(files)), 0
	for i, f := range files {
		p, probe := &probed{}, newReading(options, nil)
		probe.isProbe = true
		// An error is left to the pass that reads the whole file.
		_, _ = probe.scan(io.TeeReader(f.Content, &p.head), f.Name, r.named, func(j *job) {
			if n := len(p.submits); n > 0 {
				rising += cmp.Compare(j.Submit, p.submits[n-1])
			}
			p.submits, p.firstID = append(p.submits, j.Submit), cmp.Or(p.firstID, j.ID)
		})
		p.File, all[i] = File{f.Name, io.MultiReader(&p.head, f.Content)}, p
		p.layout = probe.layout
		r.layoutsDiffer = r.layoutsDiffer || p.layout != all[0].layout
	}
	slices.SortFunc(all, func(a, b *probed) int {
		first := slices.Compare(a.submits[:min(1, len(a.submits))], b.submits[:min(1, len(b.submits))])
		byID := cmp.Or(cmp.Compare(len(a.firstID), len(b.firstID)), cmp.Compare(a.firstID, b.firstID)) // as numbers
		return cmp.Or(first, byID, slices.Compare(a.submits, b.submits), bytes.Compare(a.head.Bytes(), b.head.Bytes()))
	})
	if newestFirst := rising < 0; newestFirst {
		slices.Reverse(all)
	}
	return lists.Map(all, func(p *probed) File { return p.File })
}

// nextFile makes the next unread file the table. It keeps what conclude needs of the last one.
func (r *reading) nextFile() error {
	if err := r.checkUnits(); err != nil {
		return err
	}
	clear(r.unitless[:])
	last, format, next := r.table, r.format, r.unread[0]
	r.unread = r.unread[1:]
	src, err := last.OpenNext(next.Content, next.Name)
	if err != nil {
		return err
	}
	r.bound, r.sample, r.sumGPUs, r.sumLength = nil, nil, 0, 0
	if err := r.openTable(src); err != nil {
		return err
	}
	switch hasOwnReader := format.read != nil; {
	case r.format != format:
		return r.table.HeaderError(-1, "", "the file has another format than %s: expected the files of one log; leave any other out", last.Name)
	case hasOwnReader && !slices.Equal(r.table.Header, last.Header):
		return r.table.HeaderError(-1, "", "the file has other columns than %s: expected the same, in the same order; export it again", last.Name)
	case format.name == "sacct" && r.table.Kind == "csv":
		slurm.RestoreSacctRows(r.table)
	}
	r.table.Filler, r.table.Warnings = last.Filler, notice.Join(last.Warnings, r.table.Warnings)
	r.table.Annotations = append(last.Annotations, r.table.Annotations...)
	return r.startTable()
}

// noteOverlap warns where a log may hold the same period twice, or only seems to.
func (r *reading) noteOverlap() {
	// Files are expected to overlap. Within one, the rows may also be tasks under the id of their job.
	if areMany := 10*r.repeats > r.trace.Rows; areMany && len(r.More) == 0 {
		r.trace.warnings.Add(notice.Doubt("repeated-records", "%d of %d rows repeat an earlier job, and were left out", r.repeats, r.trace.Rows).
			WithRemedy(": ", "if they are distinct jobs, give --columns id=none"))
	}
	if r.equalWithoutID > 0 {
		r.trace.warnings.Add(notice.Doubt("overlapping-files", "%s as in another file, and counted again for lack of an id",
			text.CountOf(r.equalWithoutID, "job is the same", "jobs are the same")).WithRemedy(": ", "if the exports overlap, give --columns id=COLUMN"))
	}
	beginsAgain := len(r.More) > 0 && r.clocks == relative && 2*r.mostBack > r.latest
	if beginsAgain && r.repeats == 0 {
		r.trace.warnings.Add(notice.Doubt("overlapping-files", "the times of several files count from 0, so their jobs run side by side").
			WithRemedy(": ", "if they cover different periods, export them with dates"))
	}
}
