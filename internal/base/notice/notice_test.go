package notice

import (
	"reflect"
	"slices"
	"testing"
)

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

func TestNoticesOnTheScenarioComeFirstAndEachSettingOnce(t *testing.T) {
	quotas, timeout := Setting{Name: "quotas"}, Setting{Name: "timeout"}
	guess := KindGuessed.Note("share", "a share")
	notes := List{Ignores([]string{"a"}, []Setting{quotas, timeout}), Warning("w", "ordinary"), guess, Ignores([]string{"b"}, []Setting{timeout}), guess}

	want := List{guess, Ignores([]string{"a"}, []Setting{quotas}), Ignores([]string{"a", "b"}, []Setting{timeout})}
	if got := notes.Notices(); !reflect.DeepEqual(got, want) {
		t.Errorf("notices = %+v, want %+v", got, want)
	}
}
