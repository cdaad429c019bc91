// Package quotagap decides, for all commands alike, whether a site owns GPUs that its limits keep the jobs from, and how those limits
// would have to rise. It simulates nothing.
//
// limit.go has the one form of a limit, which kueue.go, entries.go and slurm.go fill in for each scheduler. gap.go measures what the
// limits cover, on the nodes that nodes.go gives them. raise.go raises them, and halt.go keeps that from stopping Volcano.
// words.go words a raise, and follow.go says whether the quotas should grow with a purchase. userlimit.go has the raises of the limit for each user.
package quotagap
