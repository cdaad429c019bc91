package clauses

import "testing"

func TestAnyNameSurvivesFormatAndParse(t *testing.T) {
	for _, name := range []string{"plain", "ML Research", "root.Vision (EU)", `"a"`, `a"b`, `a, b; c=d\`, " a\n"} {
		c := &Clause{Name: name}
		c.Set("weight", 2)
		written := Format(c, &Clause{Name: "next"})

		list, err := Parse(written)
		if err != nil || len(list) != 2 || list[0].Name != name || list[0].Text("weight") != "2" {
			t.Errorf("%s is read as %s: %v", written, Format(list...), err)
		}
	}
}
