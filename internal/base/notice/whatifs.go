package notice

// WhatIfTerms is the code of what a what-if assumes, and of the outages that count as none. The line Assumed has these notes.
const WhatIfTerms Code = "what-if-terms"

// AddedJobsWait is the code of the note on added jobs that miss a target which the other jobs meet. It follows the headline.
const AddedJobsWait Code = "added-jobs-wait"

// CapCost is the code of the note on what maxTime does to the work delay of a size. It follows the headline.
const CapCost Code = "cap-cost"

// PartOfModel is the code of the note that a what-if changes only some of the jobs of a GPU model. It follows the headline.
const PartOfModel Code = "part-of-model"

// CutOff is the code of the note on the work that a rule's maxDuration cuts off. It follows the headline.
const CutOff Code = "cut-off-work"

// ChangedSite is the code of the notes on a cluster that changed during its log. The line Changed has these notes.
const ChangedSite Code = "changed-site"
