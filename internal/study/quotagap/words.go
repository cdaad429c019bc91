package quotagap

import (
	"cmp"
	"fmt"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/topology"
)

// QuotasInWords words some raised quotas, as in "the quota of llm to 64 GPUs".
func QuotasInWords(quotas []RaisedQuota) string {
	if len(quotas) == 1 {
		return fmt.Sprintf("the quota %s to %g GPUs", ownerOfQuota(quotas[0].Queue), quotas[0].GPUs)
	}
	return "the GPU quotas to " + text.List(lists.Map(quotas, func(q RaisedQuota) string { return fmt.Sprintf("%s=%g", q.Queue, q.GPUs) }))
}

func ownerOfQuota(queue string) string {
	if queue == record.AllJobs {
		return "that all jobs share"
	}
	return "of " + queue
}

// RaisedQuota is the GPU quota of a queue before and after a raise or a purchase, with the GPUs that its services hold.
type RaisedQuota struct {
	Queue string  `json:"queue"`
	Today float64 `json:"today_gpus"`
	GPUs  float64 `json:"gpus"`
}

// RaisedGPUQuotas lists the limits whose GPUs rise.
func RaisedGPUQuotas(g *Gap) (quotas []RaisedQuota) {
	for _, raise := range g.Raises {
		if a := raise.Amounts[0]; a.Resource == GPU {
			quotas = append(quotas, RaisedQuota{Queue: raise.Name, Today: float64(a.Today) / topology.Milli, GPUs: float64(a.To) / topology.Milli})
		}
	}
	return quotas
}

// RaiseAction words the Raises of a gap as an imperative clause.
func RaiseAction(g *Gap) string {
	const mostNamed = 3
	if len(g.Raises) == 1 {
		amounts := lists.Map(g.Raises[0].Amounts, amountInWords)
		owner := ownerOfQuota(g.Raises[0].Name)
		if g.Raises[0].Amounts[0].Kind == OfCohort {
			owner = "of the cohort " + g.Raises[0].Name
		}
		return fmt.Sprintf("raise the quota %s to %s", owner, text.List(amounts))
	}

	gpus := RaisedGPUQuotas(g)
	action := "raise " + QuotasInWords(gpus)
	isUnlisted := len(g.Raises) > mostNamed || len(gpus) < len(g.Raises)
	switch {
	case isUnlisted && g.StopsShort():
		return fmt.Sprintf("raise %s by up to %.6g%%", text.Count(len(g.Raises), "quota"), 100*(g.Factor-1))
	case isUnlisted:
		return fmt.Sprintf("raise %s to cover the cluster", text.Count(len(g.Raises), "quota"))
	case len(g.Amounts()) > len(gpus):
		return action + ", with their other resources in proportion"
	}
	return action
}

func amountInWords(a Raised) string {
	if a.Resource == Memory {
		return a.Quantity(a.To) + " of memory"
	}
	nouns := map[string]string{GPU: "GPUs", CPU: "CPUs", Nodes: "nodes"}
	return a.Quantity(a.To) + " " + cmp.Or(nouns[a.Resource], a.Resource)
}
