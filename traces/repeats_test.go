package traces

import "testing"

func TestAnUpdateMaySpellItsDateDifferently(t *testing.T) {
	const header = "id,submit,state,duration_s,gpus\n"
	tr := mustReadFiles(t, header+"a,2026-03-01 08:00,RUNNING,3,1\n", header+"a,2026-03-01T08:00:00,DONE,5,1\n")
	if len(tr.Jobs) != 1 || tr.Jobs[0].Duration != 5*second {
		t.Errorf("got %+v, want one job of 5 s", tr.Jobs)
	}
}

func TestTasksUnderTheIDOfTheirArrayCountOnceEach(t *testing.T) {
	const header = "id,submit_s,start_s,end_s,gpus\n"
	const before, x, y, after = "1,0,0,5,1\n", "2,1,1,9,1\n", "2,1,2,9,1\n", "3,2,2,5,1\n"
	const log, mixed = before + x + y + x + y + after, x + x + before + y + y + after
	for name, files := range map[string][]string{
		"one export":          {header + log},
		"tasks apart":         {header + mixed},
		"two files":           {header + log, header + log},
		"joined with headers": {header + mixed + header + x + x + y},
		"joined":              {header + log + x + y + after},
		"joined, tasks apart": {header + mixed + mixed},
		"joined, running":     {header + before + "2,1,1,,1\n2,1,,,1\n" + log},
	} {
		if got := len(mustReadFiles(t, files...).Jobs); got != 6 {
			t.Errorf("%s: %d jobs, want 6", name, got)
		}
	}
}

func TestARunningRetryStays(t *testing.T) {
	for first, retry := range map[string]string{
		"id,submit_s,start_s,state,duration_s,gpus\na,0,0,FAILED,5,1\n": "a,0,6,RUNNING,3,1\n",
		"id,submit_s,state,duration_s,gpus\na,0,FAILED,5,1\n":           "a,0,RUNNING,7,1\n",
		"id,submit_s,state,duration_s,gpus,attempt\na,0,FAILED,5,1,1\n": "a,0,RUNNING,3,1,2\n",
	} {
		if got := len(mustReadFiles(t, first, first+retry).Jobs); got != 2 {
			t.Errorf("%q: %d jobs, want 2", retry, got)
		}
	}
}

func TestExportsWithOtherColumnsOverlap(t *testing.T) {
	tr := mustReadFiles(t, header+"a,0,5,1\nb,1,5,1\n", "id,submit_s,duration_s,gpus,user,task\nb,1,5,1,u,1\nc,2,5,1,u,1\nc,2,5,1,u,2\n")
	if len(tr.Jobs) != 4 {
		t.Errorf("%d jobs, want a, b and both tasks of c", len(tr.Jobs))
	}
}

func TestARowForEachNodeOfAJobStays(t *testing.T) {
	if got := len(mustReadFiles(t, "id,submit_s,duration_s,gpus,node\na,0,5,8,n1\na,0,5,8,n2\n").Jobs); got != 2 {
		t.Errorf("%d jobs, want 2", got)
	}
}
