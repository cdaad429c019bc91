package obstacle

import "testing"

func TestAStoppedGangIsTheLargerHarm(t *testing.T) {
	gang := &Remedy{Victims: []Victim{{Job: "train", Pods: 1, Stops: true, StoppedGPUs: 128, IdleGPUs: 120}}}
	small := &Remedy{Victims: []Victim{{Job: "a", Pods: 2, Stops: true, StoppedGPUs: 8}, {Job: "b", Pods: 1, StoppedGPUs: 4}}}
	if !gang.HarmsMoreThan(small) || small.HarmsMoreThan(gang) || small.HarmsMoreThan(small) {
		t.Error("the pods count, and not the GPUs that stop")
	}
	if got, want := small.losses(Whole), ", and a (8 GPUs) would stop, and b would lose 1 pod"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
