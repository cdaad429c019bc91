package scenario

import "testing"

func TestAJobWithoutAQueueGoesToThatOfItsTenant(t *testing.T) {
	s, err := resolveText(`queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]
workload: {jobs: [
  {id: own, tenant: b, gpus: 1, duration: 1h},
  {id: other, tenant: c, gpus: 1, duration: 1h},
  {id: stated, tenant: b, queue: a, gpus: 1, duration: 1h}]}
`)
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]string{"own": "b", "other": "a", "stated": "a"}
	for i := range s.Config.NumJobs() {
		if job := s.Config.Job(i); job.Queue != want[job.ID] {
			t.Errorf("job %s is in the queue %s, want %s", job.ID, job.Queue, want[job.ID])
		}
	}
}
