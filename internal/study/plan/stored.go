package plan

import (
	"path/filepath"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/backtest"
	"github.com/gangplan/gangplan/internal/study/size"
)

// The files of `plan --out`, beside the folders of the steps.
const (
	File = "plan.json"
	Page = "plan.html"
)

var (
	todaysScenario = filepath.Join(todayFolder, advise.ScenarioFile)
	backtestFile   = filepath.Join(todayFolder, backtest.File)
)

// CheckOut fails before a plan for a policy if Save might not be able to write into a folder after it.
func CheckOut(dir, policy string) error {
	err := staging.CheckWrite(dir, staging.File{Name: File}, staging.File{Name: Page},
		staging.File{Name: todaysScenario, Command: staging.Plan}, staging.File{Name: backtestFile},
		staging.File{Name: filepath.Join(asIsFolder, size.File)}, staging.File{Name: filepath.Join(withChangesFolder, size.File)},
		staging.File{Name: filepath.Join(AdviceFolder, advise.File)})
	if err != nil {
		return err
	}
	return advise.CheckOut(filepath.Join(dir, AdviceFolder), policy)
}

// Scenarios returns the paths of the scenarios that Save writes into a folder.
func Scenarios(dir string) []string {
	return []string{filepath.Join(dir, todaysScenario), filepath.Join(dir, AdviceFolder, advise.ScenarioFile)}
}

// Save writes a plan that Find has returned into a folder, with its page and the folders of its steps. It
// removes the unedited results of an earlier plan's steps that this one lacks.
func (p *Plan) Save(dir string, page []byte) error {
	s := p.steps
	source, err := s.file.Relocated(s.today.Inputs, s.Evaluator.Dir, filepath.Join(dir, todayFolder))
	if err != nil {
		return err
	}
	files := []staging.File{{Name: todaysScenario, Data: source, Command: staging.Plan}, {Name: Page, Data: page}}

	commands := map[string]string{}
	for _, step := range p.Steps {
		commands[step.Folder] = step.Command
	}
	results := map[string]any{File: p}
	if s.backtest != nil {
		stored := *s.backtest
		stored.Command, stored.Version = commands[todayFolder], p.Version
		results[backtestFile] = &stored
	}
	for folder, found := range map[string]*sizing{asIsFolder: s.asIs, withChangesFolder: s.withChanges} {
		if found != nil {
			stored := *found.answer
			stored.Command, stored.Version = commands[folder], p.Version
			results[filepath.Join(folder, size.File)] = &stored
		}
	}
	var outdated []string
	for _, name := range []string{backtestFile, filepath.Join(asIsFolder, size.File), filepath.Join(withChangesFolder, size.File), File} {
		if results[name] == nil {
			outdated = append(outdated, name)
			continue
		}
		data, err := tableprint.JSON(results[name])
		if err != nil {
			return err
		}
		files = append(files, staging.File{Name: name, Data: data})
	}

	defer staging.Hold()() // an interrupt must not part the patches from their plan
	s.advice.Version = p.Version
	if _, err := s.advice.Save(filepath.Join(dir, AdviceFolder), commands[AdviceFolder]); err != nil {
		return err
	}
	if err := staging.WriteFiles(dir, files); err != nil {
		return err
	}
	return staging.Remove(dir, outdated...)
}

// Read reads a plan in the format json. It returns nil without an error for any other JSON.
func Read(path string) (*Plan, error) {
	p := &Plan{}
	isWhole, err := study.ReadAnswer(path, p)
	isDecided := p.Kind != CannotTell
	switch {
	case err != nil:
		return nil, err
	case p.Decision == "":
		return nil, nil
	case !isWhole, isDecided && (p.Decided() == nil || p.After == nil || p.AsIs == nil || p.Nodes.ToBuy == nil), p.Match != nil && p.Record == nil:
		return nil, study.NoAnswerOf("plan", path)
	}
	return p, nil
}
