package advise

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/firstkueue"
	"github.com/gangplan/gangplan/internal/study/kueuescript"
	"github.com/gangplan/gangplan/internal/study/record"
)

// The files of `advise --out` that every answer has.
const (
	File         = "advice.json"
	ScenarioFile = "scenario.yaml"
)

var schedulerFiles = []string{levers.KueueFile, levers.KueueUndoFile, levers.KubeSchedulerFile, levers.SecondSchedulerFile, levers.ResourceQuotaFile,
	levers.NativeGangsFile, levers.VolcanoFile, levers.YuniKornFile, levers.SlurmFile, volcanoFiles.advised, volcanoFiles.old, yunikornFiles.advised, yunikornFiles.old, helmCheckFile,
	componentFile, newObjectsFile, secondComponentFile}

// CheckOut fails before a search for a policy if Save might not be able to write into a folder after it.
func CheckOut(dir, policy string) error {
	files := []staging.File{{Name: File}, {Name: ScenarioFile, Command: staging.Advise}}
	// A file's name begins with its scheduler: kube-scheduler and Kueue serve all other policies.
	prefixes := map[string]string{"volcano": "volcano", "yunikorn": "yunikorn", "slurm": "slurm", "backfill": "slurm"}
	for _, name := range schedulerFiles {
		mayBePatched := name == componentFile && prefixes[policy] != "slurm"
		mayUseHelm := name == helmCheckFile && (policy == "volcano" || policy == "yunikorn")
		if mayBePatched || mayUseHelm || strings.HasPrefix(name, cmp.Or(prefixes[policy], "ku")) {
			files = append(files, staging.File{Name: name})
		}
	}
	for _, name := range firstKueueNames(dir) {
		if policy == KubeScheduler {
			files = append(files, staging.File{Name: name})
		}
	}
	return staging.CheckWrite(dir, files...)
}

// Save writes the answer, the advised scenario, the scheduler's files and any pages into a folder, all or none.
// It returns the names of all but the pages. If it replaces or removes the scheduler's files of an earlier answer,
// it also returns the folder that now has those files.
func (a *Answer) Save(dir, command string, input *staging.Draft, pages ...staging.File) (names []string, earlier string, err error) {
	files, outdated, err := a.Files(dir, command, true)
	if err != nil {
		return nil, "", err
	}
	for _, f := range files {
		if strings.HasPrefix(filepath.ToSlash(f.Name), firstkueue.Folder+"/") {
			f.Name = firstkueue.Folder + "/"
		}
		names = lists.AppendNew(names, f.Name)
	}
	slices.Reverse(files) // an undo arrives before its script, and the answer after both
	earlier, err = staging.WriteKeeping(dir, WayBack(dir, ""), input.With(append(files, pages...)), outdated...)
	return names, earlier, err
}

// WayBack names the files in a folder below dir that a later answer must not destroy. Once the user has applied a change, its undo may be
// the only record of the old settings.
func WayBack(dir, folder string) staging.Keep {
	return staging.Keep{Folder: folder, Names: slices.Concat(schedulerFiles, firstKueueNames(filepath.Join(dir, folder)))}
}

// Files returns the files of the answer for a folder, and the names of the scheduler's files that are not among them.
func (a *Answer) Files(dir, command string, withPatches bool) (files []staging.File, outdated []string, err error) {
	stored := *a
	stored.Command = command
	result, err := tableprint.JSON(&stored)
	if err != nil {
		return nil, nil, err
	}
	advised, err := a.AdvisedFile()
	if err != nil {
		return nil, nil, err
	}
	var ofKueue []staging.File
	if writes, _ := a.WritesFirstKueue(); writes && withPatches {
		if ofKueue, err = a.firstKueueFiles(); err != nil {
			return nil, nil, err
		}
		if advised, err = a.advised.FirstKueue.Naming(advised); err != nil {
			return nil, nil, err
		}
	}
	source, err := advised.Relocated(a.advised.Inputs, a.dir, dir)
	if err != nil {
		return nil, nil, err
	}
	files = []staging.File{{Name: File, Data: result}, {Name: ScenarioFile, Data: source, Command: staging.Advise}}
	for _, name := range schedulerFiles {
		if data := a.schedulerFile(name); data != nil && withPatches && !a.withholdsPatches {
			files = append(files, staging.File{Name: name, Data: data})
		} else {
			outdated = append(outdated, name)
		}
	}
	for _, name := range firstKueueNames(dir) {
		if !slices.ContainsFunc(ofKueue, func(f staging.File) bool { return f.Name == name }) {
			outdated = append(outdated, name)
		}
	}
	return append(files, ofKueue...), outdated, nil
}

// FileNames returns all names that Files may have used in a folder.
func FileNames(dir string) []string {
	return slices.Concat([]string{File, ScenarioFile}, schedulerFiles, firstKueueNames(dir))
}

// AdvisedFile returns the scenario after the changes. It keeps the match from before them, by which size
// corrects its waits. It drops what the import saw, which the changes outdate, so that a further script
// needs a new dump.
func (a *Answer) AdvisedFile() (*file.File, error) {
	f := a.advised.File
	if len(a.edits) == 0 {
		return f, nil
	}
	changes := slices.Concat(a.advised.Record.Changes, lists.Map(a.Changes, Advice.Label))
	pairs := []string{"record.changes", file.Inline(changes)}
	if a.Record != nil {
		pairs = append(pairs, "record.match", file.Block(a.Record.Stored()))
	}
	if f.Seen != nil {
		pairs = append(pairs, "seen", "null")
	}
	return record.With(f, pairs...)
}

// schedulerFile returns the content of a file that gives the changes in a scheduler's own words, or nil if no change
// concerns that file.
func (a *Answer) schedulerFile(name string) []byte {
	if strings.HasPrefix(name, componentFolder) {
		return a.componentText(name)
	}
	whole := a.replacement()
	if whole != nil && whole.texts[name] != "" {
		return []byte(whole.texts[name])
	}
	if name != levers.KueueFile && name != levers.KueueUndoFile {
		return a.linesOf(name)
	}
	comments := a.linesOf(levers.KueueFile)
	if comments == nil || a.InstallsKueue() {
		return nil
	}
	script, undo := a.kueueScripts(string(comments))
	if name == levers.KueueUndoFile {
		return undo
	}
	return script
}

// linesOf returns what the changes write into a file, with their undo, or nil.
func (a *Answer) linesOf(name string) []byte {
	var b, undo strings.Builder
	edits := a.replacement().inPlaceOf(a.edits)
	for _, e := range edits {
		heading := "# " + e.Text
		if name != levers.KueueFile { // that script asks about each risk itself
			heading += takeCare(lists.Map(e.Risks, func(r levers.Risk) string { return r.Text }))
		}
		writeLines(&b, name, heading, e.Lines)
	}
	if b.Len() == 0 {
		return nil
	}
	for _, e := range slices.Backward(edits) {
		writeLines(&undo, name, "# To undo \""+strings.TrimSuffix(e.Text, ".")+"\":"+takeCare(e.UndoRisks), e.UndoLines)
	}
	// The undo is in comments, so that a file that is pasted whole does not take its own changes back.
	for line := range strings.Lines(undo.String()) {
		if line != "\n" && !strings.HasPrefix(line, "#") {
			line = undoPrefix + line
		}
		b.WriteString(line)
	}
	head := "# gangplan has changed nothing in your cluster. Review these lines before you use them.\n"
	for _, n := range notice.Join(a.Assumptions, a.Warnings) {
		line := strings.Join(strings.Fields(n.String()), " ")
		switch {
		case n.Weight == notice.StopsAnswer: // whoever applies the file may never have seen the answer
			head += "# Do not act on this advice: " + line + "\n"
		case n.Kind == notice.KindGuessed: // such as queues that the cluster does not have
			head += "# " + line + "\n"
		}
	}
	return []byte(head + b.String())
}

func takeCare(risks []string) (comments string) {
	for _, risk := range slices.Compact(slices.Clone(risks)) {
		comments += "\n" + strings.TrimSuffix(kueuescript.Comment("Take care: "+risk), "\n")
	}
	return comments
}

// undoPrefix begins each command or setting that takes a change back.
const undoPrefix = "#   "

// writeLines writes the lines that belong in a file under a heading, if there are any.
func writeLines(b *strings.Builder, file, heading string, all []levers.Passage) {
	for _, l := range all {
		if l.File != file {
			continue
		}
		if heading != "" {
			b.WriteString("\n" + heading + "\n")
			heading = ""
		}
		b.WriteString(l.Text)
	}
}

// Read reads an answer in the format json. It returns nil without an error for any other JSON.
func Read(path string) (*Answer, error) {
	a := &Answer{}
	isWhole, err := study.ReadAnswer(path, a)
	switch {
	case err != nil:
		return nil, err
	case a.Verdict == "":
		return nil, nil
	case !isWhole || a.Headline < 1 || a.Headline > len(a.Sentences):
		return nil, study.NoAnswerOf("advise", path)
	}
	return a, nil
}

// MarshalJSON adds the key answer.
func (a *Answer) MarshalJSON() ([]byte, error) {
	type evidence Answer
	return (&answer.Answer{Brief: a.brief(), Findings: a.Findings}).JSON((*evidence)(a))
}

// ChangeFiles returns the names of the files that Files writes for the scheduler.
func (a *Answer) ChangeFiles() []string {
	names := lists.Filter(schedulerFiles, func(name string) bool { return a.schedulerFile(name) != nil && !a.withholdsPatches })
	if writes, _ := a.WritesFirstKueue(); writes {
		names = append(names, firstkueue.Readme)
	}
	return names
}
