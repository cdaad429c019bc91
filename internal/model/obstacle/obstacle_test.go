package obstacle

import "testing"

func TestAStoppedGangIsTheLargerHarm(t *testing.T) {
	gang := &Remedy{Victims: []Victim{{Job: "train", Pods: 1, Stops: true, StoppedGPUs: 128, IdleGPUs: 120}}}
	small := &Remedy{Victims: []Victim{{Job: "a", Pods: 2, Stops: true, StoppedGPUs: 8}, {Job: "b", Pods: 1, StoppedGPUs: 4}}}
	if !gang.HarmsMoreThan(small) || small.HarmsMoreThan(gang) || small.HarmsMoreThan(small) {
		t.Error("the pods count, and not the GPUs that stop")
	}
	if got, want := small.losses(), ", and a (8 GPUs) would stop, and b would lose 1 pod"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEveryAmountSaysWhatItIs(t *testing.T) {
	full := &Limit{Resource: gpu, Most: 24, Used: 16, Request: 12}
	gang := func(running float64) Obstacle {
		return Obstacle{Rule: AtMinimum, Object: "gang", Holder: "old", Limit: &Limit{Resource: pods, Most: 3, Used: running}}
	}
	for want, o := range map[string]Obstacle{
		"q is at its limit: max is 24 GPUs, 16 are in use, and {job} needs 12.":             {Rule: AtLimit, Object: "q", Field: "max", Limit: full},
		"old is not preempted: gang lets it lose only 1 of its 4 pods (minAvailable is 3).": gang(4),
		"old is not preempted: gang spares a job at its minAvailable (3 of 3 pods).":        gang(3),
		"old is not preempted: gang spares a job below its minAvailable (2 of 3 pods).":     gang(2),
	} {
		if got := o.sentence(""); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
