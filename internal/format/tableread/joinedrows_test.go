package tableread

import (
	"strings"
	"testing"
)

func TestQuotesThatJoinNoRows(t *testing.T) {
	for name, c := range map[string]struct{ text, want string }{
		"in the middle of a cell": {"id\tcommand\na\trun --name \"big run\"\nb\t27\" panel\n", `[id command] 2[a run --name "big run"] 3[b 27" panel]`},
		"at the end of a cell":    {"id;name;n\na;panel 27\";1\nb;x;2\n", `[id name n] 2[a panel 27" 1] 3[b x 2]`},
		"around a comma":          {"id,tres\na,\"cpu=8,node=1\"\n", "[id tres] 2[a cpu=8,node=1]"},
		"around two lines":        {"id,n,note\na,1,\"one, \"\"two\"\"\nthree\"\nb,2,x\n", "[id n note] 2[a 1 one, \"two\"\nthree] 4[b 2 x]"},
		"around a script":         {"id,n,note\na,1,\"#!/bin/sh\nrun 1,2,3\nwait\nexit\"\n", "[id n note] 2[a 1 #!/bin/sh\nrun 1,2,3\nwait\nexit]"},
	} {
		if got := dump(c.text, ""); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestQuotesThatJoinRowsAreRefused(t *testing.T) {
	for name, c := range map[string]struct{ text, at, lines string }{
		"a pair":                {"id;name;n\na;\"best;1\nb;x;2\nc;27\";3\nd;x;4\n", "t:2:3:", "lines 2 to 4,"},
		"neighbours":            {"id;name;n\na;x;1\nb;\"best;2\nc;27\";3\n", "t:3:3:", "lines 3 to 4,"},
		"never closed":          {"id,n,name\na,1,\"best\nb,2,x\nc,3,x\n", "t:2:5:", "lines 2 to 4,"},
		"closed within a cell":  {"id,n,name\na,1,\"big\" run\nb,2,x\n", "t:2:5:", "lines 2 to 3,"},
		"alone":                 {"id,n,name\na,1,\"\nb,2,x\n", "t:2:5:", "lines 2 to 3,"},
		"over other lines":      {"id,n,name\na,1,\"best\n\nb,2,x\nTotal\n", "t:2:5:", "lines 2 to 5,"},
		"closed by a true cell": {"id,n,name\na,1,\"best\nb,2,\"x,y\"\n", "t:2:5:", "lines 2 to 3,"},
	} {
		if got := dump(c.text, ""); !strings.HasPrefix(got, c.at) || !strings.Contains(got, c.lines) {
			t.Errorf("%s: got %q, want an error at %s on %s", name, got, c.at, c.lines)
		}
	}
}
