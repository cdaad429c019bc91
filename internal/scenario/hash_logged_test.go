package scenario

import (
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestAFlagThatNamesTheDefaultSchedulerKeepsTheHash(t *testing.T) {
	hash := func(l file.Logged) string { return (&identity{Logged: loggedIdentity(&l)}).hash() }
	for _, c := range []struct {
		logged file.Logged
		isSame bool
	}{
		{file.Logged{PolicyFromFlag: true}, true},
		{file.Logged{PolicyFromFlag: true, Policy: &file.Policy{Name: "gang"}}, true},
		{file.Logged{PolicyFromFlag: true, Policy: &file.Policy{Name: "volcano"}}, false},
		{file.Logged{Policy: &file.Policy{Name: "gang"}}, false},
	} {
		if got := hash(c.logged) == hash(file.Logged{}); got != c.isSame {
			t.Errorf("%+v: the hash is that of the default: %v", c.logged, got)
		}
	}
}
