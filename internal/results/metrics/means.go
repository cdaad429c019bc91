package metrics

// The names that the figures of a brief's table have in JSON, CSV and Parquet.
const (
	MeanWorkDelayKey = "mean_work_delay_seconds"
	MeanJobDelayKey  = "mean_job_delay_seconds"
	MeanP95WaitKey   = "mean_p95_wait_seconds"
	MeanHeldKey      = "mean_held_gpu_hours"
	MeanIdleKey      = "mean_idle_gpu_hours"
	MeanSlowdownKey  = "mean_allreduce_slowdown"
	MeanRequeuesKey  = "mean_requeues"
)

// MeanNames returns them in the order of the brief.
func MeanNames() []string {
	return []string{MeanWorkDelayKey, MeanJobDelayKey, MeanP95WaitKey, MeanHeldKey, MeanIdleKey, MeanSlowdownKey, MeanRequeuesKey}
}
