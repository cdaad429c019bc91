package text

import "testing"

func TestFormats(t *testing.T) {
	abc := []string{"a", "b", "c"}
	for _, c := range [][2]string{
		{Count(0, "job"), "0 jobs"}, {Count(1, "job"), "1 job"}, {CountOf(1200, "policy", "policies"), "1,200 policies"},
		{Number(-123456.789, 1), "-123,456.8"}, {Group("+100"), "+100"}, {Group("1234567.0001"), "1,234,567.0001"},
		{List(nil), ""}, {List(abc[:1]), "a"}, {List(abc), "a, b and c"},
		{Few(abc, 3), "a, b, c"}, {Few(abc, 1), "a and 2 more"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}

func TestUnpadded(t *testing.T) {
	for name, want := range map[string]string{"n-007": "n-7", "n-000": "n-0", "r01n100": "r1n100", "010-x2": "10-x2", "n": "n"} {
		if got := Unpadded(name); got != want {
			t.Errorf("%s becomes %s, want %s", name, got, want)
		}
	}
}
