package slurm

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/workloads"
)

// partitionsOf returns the partitions of a job that are up. The error says why the dump cannot tell its nodes.
func (p *present) partitionsOf(j *liveJob) (partitions []*slurmsite.Partition, err error) {
	if len(p.nodes) == 0 {
		return nil, errors.New("it lacks the output of scontrol show nodes")
	}
	if j.Partition == "" {
		return nil, errors.New("it lacks the job's partition")
	}
	for _, name := range list(j.Partition) {
		partition := lists.Find(p.site.Config.Slurm.Partitions, func(known *slurmsite.Partition) bool { return known.Name == name })
		if partition == nil {
			return nil, fmt.Errorf("it lacks the partition %s", decode.Printable(name))
		}
		state := strings.ToUpper(get(p.entryOf(partition), "State"))
		if state != "DOWN" && state != "INACTIVE" {
			partitions = append(partitions, partition)
		}
	}
	return partitions, nil
}

func (p *present) entryOf(partition *slurmsite.Partition) slurm.Entry {
	e := lists.Find(p.rules.Partitions, func(e *slurm.Entry) bool { return get(*e, "PartitionName") == partition.Name })
	return *cmp.Or(e, &slurm.Entry{})
}

// usableNodes returns the nodes of a partition that a job may use, as stuck.Pod.Among has them. The error says why the
// dump cannot tell them.
func (p *present) usableNodes(j *liveJob, partition *slurmsite.Partition) (map[string]string, error) {
	required, badRequired := slurm.Hosts(j.options["nodelist"])
	excluded, badExcluded := slurm.Hosts(j.options["exclude"])
	constraint := strings.ReplaceAll(j.options["constraint"], ",", "&")
	switch {
	case badRequired != nil || badExcluded != nil:
		return nil, errors.New("the job's list of nodes cannot be read")
	case required != nil && int64(len(required)) < j.nodes:
		return nil, errors.New("the job names only some of its nodes")
	case strings.ContainsAny(constraint, "[(*") || strings.Contains(constraint, "&") && strings.Contains(constraint, "|"):
		return nil, fmt.Errorf("gangplan does not evaluate the constraint %s", decode.Printable(constraint))
	case j.options["exclusive"] != "" || restrictsSharing(p.entryOf(partition)):
		return nil, errors.New("the job shares nodes only with certain others")
	}

	among := map[string]string{}
	for _, index := range partition.Nodes {
		n := p.nodes[p.site.Config.Cluster.Nodes[index].Name]
		isAllowed := n != nil && (required == nil || slices.Contains(required, n.Name)) && (constraint == "" || hasFeatures(n.features, constraint))
		switch {
		case !isAllowed:
		case j.GPUType != "" && (n.Slices != nil || strings.Contains(n.GPUModel, "+")):
			return nil, fmt.Errorf("it does not show which types of GPU are free on %s", decode.Printable(n.Name))
		case n.isReserved && p.rules.Reservations == nil:
			return nil, fmt.Errorf("it lacks the reservation of %s", decode.Printable(n.Name))
		case n.mayServeShards:
			return nil, fmt.Errorf("it does not show which GPUs of %s serve shards", decode.Printable(n.Name))
		case j.GPUType != "" && !strings.EqualFold(j.GPUType, n.GPUModel):
		case n.keptBy != nil && n.keptBy.User != j.User:
			among[n.Name] = "is kept for the user of job " + decode.Printable(n.keptBy.id)
		default:
			among[n.Name] = ""
		}
	}
	for _, name := range excluded {
		delete(among, name)
	}

	if err := p.applyReservations(j, among); err != nil {
		return nil, err
	}
	if len(among) == 0 {
		return nil, errors.New("none of its nodes has all that the job asks for")
	}
	return among, nil
}

// restrictsSharing reports whether a partition keeps a node for one user, or a block for one job.
func restrictsSharing(partition slurm.Entry) bool {
	exclusive := strings.ToUpper(get(partition, "Exclusive")) // from Slurm 26.05
	return exclusive == "USER" || exclusive == "TOPO" || isYes(get(partition, "ExclusiveUser")) || isYes(get(partition, "ExclusiveTopo"))
}

// applyReservations keeps a job to the nodes of its reservation, and closes to it those of any other that begins
// before its time limit ends.
func (p *present) applyReservations(j *liveJob, among map[string]string) error {
	own := j.options["reservation"]
	isOwn := func(e slurm.Entry) bool { return get(e, "ReservationName") == own }
	if own != "" && !slices.ContainsFunc(p.rules.Reservations, isOwn) {
		return fmt.Errorf("it lacks the reservation %s", decode.Printable(own))
	}

	isUsable := func(host string) bool {
		_, isAmong := among[host]
		return isAmong
	}
	jobEnds := p.at.Add(time.Duration(cmp.Or(j.Amounts[slurmsite.Wall], workloads.MaxTime)))
	for _, e := range p.rules.Reservations {
		name, flags := decode.Printable(get(e, "ReservationName")), get(e, "Flags")
		hosts, _ := slurm.Hosts(get(e, "Nodes")) // the import has refused a bad list
		hosts = lists.Filter(hosts, isUsable)
		start, _ := parseDate(get(e, "StartTime"))
		end, noEnd := parseDate(get(e, "EndTime"))
		overlaps := start.Before(jobEnds) && (noEnd != nil || end.After(p.at))

		isPartial := get(e, "CoreIDs") != "" || strings.Contains(flags, "MAGNETIC") || isOwn(e) && strings.Contains(flags, "FLEX")
		switch {
		case !isOwn(e) && (!overlaps || hosts == nil):
		case isPartial:
			return fmt.Errorf("gangplan does not evaluate the reservation %s", name)
		case isOwn(e):
			keepOnly(among, hosts)
		case start.After(p.at):
			closeAll(among, hosts, "is reserved for "+name+" before the job's time limit ends")
		default:
			closeAll(among, hosts, "is reserved for "+name)
		}
	}
	return nil
}

func keepOnly(among map[string]string, hosts []string) {
	kept := map[string]string{}
	for _, host := range hosts {
		kept[host] = among[host]
	}
	clear(among)
	maps.Copy(among, kept)
}

func closeAll(among map[string]string, hosts []string, because string) {
	for _, host := range hosts {
		among[host] = because
	}
}
