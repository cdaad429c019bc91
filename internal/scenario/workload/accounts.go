package workload

import "github.com/gangplan/gangplan/internal/model/joblist"

// joinAccounts gives an added job the Slurm account that has the name of its tenant, unless the job names an account, or a user who
// has an account in the log. The accounts are those of the log's jobs, and those that the site lists.
//
// The team of a logged job is its account. Without one, Slurm would take the tenant for a new user, who has no limit and no past usage.
func joinAccounts(added, log *joblist.List, listed []string) {
	isAccount, hasAccount := map[string]bool{}, map[string]bool{}
	for _, name := range listed {
		isAccount[name] = true
	}
	for _, j := range log.DistinctTemplates() {
		isAccount[j.Account] = true
		if j.User != "" && j.Account != "" {
			hasAccount[j.User] = true
		}
	}

	for _, j := range added.Edit() {
		if j.Account == "" && !hasAccount[j.User] && isAccount[j.Tenant] {
			j.Account = j.Tenant
		}
	}
}
