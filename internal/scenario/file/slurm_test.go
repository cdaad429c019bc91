package file

import "testing"

func TestWhatDescribesASlurmSite(t *testing.T) {
	youngest := SlurmPreemption{YoungestFirst: new(true)}
	for _, c := range []struct {
		name          string
		slurm         *Slurm
		isOfLog, want bool
	}{
		{"nothing", nil, true, false},
		{"the order of a log's victims", &Slurm{Preemption: youngest}, true, false},
		{"the same in a scenario", &Slurm{Preemption: youngest}, false, true},
		{"a type", &Slurm{Preemption: SlurmPreemption{YoungestFirst: new(true), Type: "qos"}}, true, true},
		{"a mode", &Slurm{Preemption: SlurmPreemption{Mode: "cancel"}}, true, true},
		{"further rules", &Slurm{Preemption: youngest, MapToQueues: true}, true, true},
		{"a rule that is stated as 0", &Slurm{}, true, true},
	} {
		f := &File{Slurm: c.slurm, Workload: Workload{Logged: &Logged{PolicyFromFlag: c.isOfLog}}}
		if got := f.DescribesSlurm(); got != c.want {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}
