package unmapped

import (
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/sim"
)

// SlurmRules names the rules of the scenario's Slurm site that can decide which job starts where.
// The intervals of Slurm's schedulers are not among them, since every scheduler has its own.
func SlurmRules(cfg *sim.Config) (names []string) {
	site := cfg.Slurm
	if site == nil {
		return nil
	}
	add := func(name string, used bool) {
		if used {
			names = append(names, name)
		}
	}
	restricts := func(p *slurmsite.Partition) bool {
		hasAccessRules := len(p.AllowAccounts)+len(p.DenyAccounts)+len(p.AllowQOS)+len(p.DenyQOS) > 0
		return len(site.Partitions) > 1 || len(p.Nodes) < len(cfg.Cluster.Nodes) || p.Down || p.MaxNodes > 0 || hasAccessRules
	}
	none, w := slurmsite.NoLimits(), &site.Priority
	add("Slurm's partitions", some(site.Partitions, restricts))
	add("Slurm's QOS limits", some(site.QOS, func(q *slurmsite.QOS) bool { return q.Limits != none }))
	add("Slurm's association limits", some(site.Associations, func(a *slurmsite.Association) bool { return a.Limits != none }))
	add("Slurm's priority weights", w.Age+w.Assoc+w.FairShare+w.JobSize+w.Partition+w.QOS > 0 || w.TRES != slurmsite.Weights{})
	add("Slurm's preemption", site.Preemption.Type != slurmsite.PreemptNone)
	add("Slurm's reservations", some(site.Reservations, func(r *slurmsite.Reservation) bool { return r.End > 0 }))
	add("Slurm's node weights", site.NodeWeights != nil)
	add("Slurm's topology/tree", site.Topology.Plugin == slurmsite.Tree)
	add("Slurm's topology/block (blocks are not enforced)", site.Topology.Plugin == slurmsite.Block)
	return names
}
