package cli

import (
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestThePolicyOfInitOnlyNamesToday(t *testing.T) {
	site := inFolderWithSample(t)
	expectCommand(t, "init "+site+" --policy nope", exitUsage, "nope")

	gangplan(t, exitOK, words("init "+site+" --policy gang")...)
	f, err := file.Load("scenario.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if f.Today != "gang" || !f.Steps || len(f.Policies) != 3 {
		t.Errorf("today = %q, steps = %v, policies = %v; want gang, the steps and all three", f.Today, f.Steps, f.Policies)
	}
}
