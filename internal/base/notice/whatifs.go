package notice

// WhatIfTerms is the code of what a what-if assumes, and of the outages that count as none. The line Assumed has these notes.
const WhatIfTerms Code = "what-if-terms"

// CapCost is the code of the note on what maxTime does to the work delay of a size. It follows the headline.
const CapCost Code = "cap-cost"

// PartOfModel is the code of the note that a what-if changes only some of the jobs of a GPU model. It follows the headline.
const PartOfModel Code = "part-of-model"

// PartOfModelText begins the sentence of PartOfModel.
const PartOfModelText = "the change reaches only"

// These begin the sentences of WhatIfTerms.
const (
	RepairText      = "a failed node is back after"
	CheckpointText  = "a checkpoint stops its job for"
	ResumedText     = "today's jobs save their progress every"
	FirstNodesText  = "the outage takes the first GPU nodes,"
	FirstCohortText = "the queues without a cohort join the first one,"
	StoppedJobText  = "a stopped job queues again at once, as the youngest,"
	MovedJobsText   = "the moved jobs"
	WholeGPUsText   = "only nodes with whole GPUs count for"
)
