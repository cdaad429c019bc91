package hardware

// Spec is what a scenario says about its hardware beyond the fields of sim.Config.
type Spec struct {
	// Quotas is empty if no node comes or goes.
	Quotas []DefaultQuota
}

// DefaultQuota is a nominal quota of GPUs, CPU and memory that nobody has stated. The Config gives it the value
// that it has with all its nodes, and during a run it is that of those in service.
type DefaultQuota struct {
	Name   string // of the queue, or of the cohort
	Cohort bool
	Flavor int32
	Nodes  []int32 // sorted; nil means all
	// Slices is the extended resource of which each unit takes one unit of GPU quota, or "".
	Slices string
}

// InConfig is the part of a sim.Config that holds its Spec.
type InConfig struct{ hardware Spec }

func (c *InConfig) hardwareSpec() *Spec { return &c.hardware }

// Of returns the Spec of a *sim.Config, which its owner may change before a run.
func Of(config interface{ hardwareSpec() *Spec }) *Spec { return config.hardwareSpec() }

// InView is the part of a sim.View that leads to the Service of its run.
type InView struct{ service *Service }

// Viewing returns the InView of a run.
func Viewing(s *Service) InView { return InView{s} }

func (v InView) nodesInService() *Service { return v.service }

// InService returns the nodes that are in service at the present instant of a sim.View.
func InService(view interface{ nodesInService() *Service }) *Service { return view.nodesInService() }
