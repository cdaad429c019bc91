package notice

import (
	"encoding/json"
	"reflect"
	"slices"
	"testing"
)

// The sentences are literals, because stored results hold them in these forms.
func TestStoredSentences(t *testing.T) {
	assumptions := []string{"timing instant", "guessed: 5 % of the GPU-hours", "not imported: reservations"}
	warnings := []string{
		"coscheduling ignores queue quotas, waitForPodsReady, preemption by priority",
		"volcano: queues have equal weights",
		"not modelled: a gate that ignores taints",
		`my volcano ignores waitForPodsReady, the settings of "a, b" (no such queue, sorry)`,
		`per-pod ignores waitForPodsReady, queue quotas`,
		`yunikorn ignores the settings of "a, c" (no such queue, sorry)`,
		"guessed: 5 % of the GPU-hours",
	}
	want := []Notice{
		{KindGuessed, "guessed: 5 % of the GPU-hours", nil},
		{KindNotImported, "not imported: reservations", nil},
		{KindNotModelled, "not modelled: a gate that ignores taints", nil},
		{KindIgnored, "coscheduling and per-pod ignore queue quotas", []string{"coscheduling", "per-pod"}},
		{KindIgnored, "coscheduling, my volcano and per-pod ignore waitForPodsReady", []string{"coscheduling", "my volcano", "per-pod"}},
		{KindIgnored, "coscheduling ignores preemption by priority", []string{"coscheduling"}},
		{KindIgnored, `my volcano ignores the settings of "a, b" (no such queue, sorry)`, []string{"my volcano"}},
		{KindIgnored, `yunikorn ignores the settings of "a, c" (no such queue, sorry)`, []string{"yunikorn"}},
	}
	got := Parse(slices.Concat(assumptions, warnings)...).Public()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %q\nwant %q", got, want)
	}
	for i, n := range got {
		if n.FailsStrict() != (i == 2) {
			t.Errorf("%s: FailsStrict is %v", n.Text, n.FailsStrict())
		}
	}
	if rest := Parse(warnings...).Ordinary().Strings(); !slices.Equal(rest, warnings[1:2]) {
		t.Errorf("other sentences: %q", rest)
	}
}

func TestPoliciesThatIgnoreTheSameShareASentence(t *testing.T) {
	x, y := Setting{Name: "x"}, Setting{Name: "y"}
	got := List{Ignores([]string{"a"}, []Setting{x, y}), Ignores([]string{"b"}, []Setting{y, x})}.Notices().Strings()
	if want := []string{"a and b ignore x, y"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTheKindDoesNotFollowFromTheWords(t *testing.T) {
	notes := List{Warning("column", "the reader ignores Slurm's column Comment")}
	if len(notes.Notices()) > 0 || notes[0].FailsStrict() {
		t.Errorf("an ordinary warning became a notice: %q", notes.Notices())
	}
	if !notes.Has("column") || notes.Without("column").Has("column") {
		t.Error("the note is not found by its code")
	}
}

func TestAStoredNoticeKeepsItsKindAndItsSettings(t *testing.T) {
	notes := List{
		KindNotModelled.Note("", "%d gates", 2),
		Ignores([]string{"gang"}, []Setting{{Name: "StrictFIFO"}, SiteRule("fair share")}),
		Assumption("", "timing instant"),
	}
	stored, err := json.Marshal(notes)
	want := `["not modelled: 2 gates","gang ignores StrictFIFO, Slurm's fair share","timing instant"]`
	if err != nil || string(stored) != want {
		t.Fatalf("stored %s (%v), want %s", stored, err, want)
	}
	var read List
	if err := json.Unmarshal(stored, &read); err != nil || !reflect.DeepEqual(read, notes) {
		t.Errorf("read %#v (%v)", read, err)
	}
}

func TestAUsersSentenceNeverBecomesTheNoticeOfAPolicy(t *testing.T) {
	note := ParseStated("our site ignores Slurm's fair share")
	if note.IsNotice() || Parse(note.Text)[0].IsNotice() {
		t.Errorf("%q is a notice", note)
	}
}
