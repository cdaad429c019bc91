package metrics

import "testing"

func TestALogIsTheSameWhateverAWhatIfAdds(t *testing.T) {
	month := &Log{Name: "month.csv", Jobs: 1057, From: "2026-03-02"}
	for name, c := range map[string]struct {
		other *Log
		want  bool
	}{
		"a copy":         {&Log{Name: "copy.csv", Jobs: 1057, From: month.From}, true},
		"more demand":    {&Log{Name: month.Name, Jobs: 1480, Added: 423, From: month.From}, true},
		"other jobs":     {&Log{Name: month.Name, Jobs: 1480, From: month.From}, false},
		"another month":  {&Log{Name: month.Name, Jobs: 1057, From: "2026-04-01"}, false},
		"another site":   {&Log{Name: "west.csv", Jobs: 1057, From: month.From, Seconds: 9}, false},
		"a higher load":  {&Log{Name: month.Name, Jobs: 1057, From: month.From, Seconds: 9}, true},
		"less demand":    {&Log{Name: month.Name, Jobs: 741, Added: -316, From: "2026-03-03"}, true},
		"a busier April": {&Log{Name: month.Name, Jobs: 1480, Added: 423, From: "2026-04-01"}, false},
		"no log":         {nil, false},
	} {
		if got := month.IsSame(c.other); got != c.want {
			t.Errorf("%s: same = %t, want %t", name, got, c.want)
		}
	}
}
