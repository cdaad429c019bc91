package hardware

// A QuotaChange says what another size of a cluster does to its stated quotas. In the zero value all of them stay.
type QuotaChange struct {
	Grow   bool `json:"grow,omitempty"`
	Shrink bool `json:"shrink,omitempty"`
	// Stay says that some quota stays although GPUs that it covers are gone.
	Stay bool `json:"stay,omitempty"`
	// ExceedGPUs says that the quotas of the cluster, or of one GPU model or flavor, then add up to more than is left of that.
	ExceedGPUs bool `json:"exceed_gpus,omitempty"`

	SomeAreFixed bool `json:"some_are_fixed,omitempty"` // scale.fixedQuotas names some

	// ForPools lists the GPU quotas, as in "llm=96 and vision=64", if they count the nodes that could be rented.
	ForPools string `json:"for_pools,omitempty"`
}

// A QuotaSurplus is stated quota far above the GPUs that it covers. Without a Flavor or a GPUModel, those are the cluster's.
type QuotaSurplus struct {
	Flavor     string  `json:"flavor,omitempty"`
	GPUModel   string  `json:"gpu_model,omitempty"`
	GPUs       float64 `json:"gpus"`
	QuotaGPUs  float64 `json:"quota_gpus"`
	CohortGPUs float64 `json:"cohort_quota_gpus,omitempty"` // the part of QuotaGPUs that cohorts have on top of their queues
}

// Excess returns the GPUs of quota for which there are no nodes.
func (s *QuotaSurplus) Excess() float64 { return s.QuotaGPUs - s.GPUs }
