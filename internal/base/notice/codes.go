package notice

// The codes that a package other than their producer asks for.
const (
	PolicyIgnoresSettings Code = "policy-ignores" // see Ignores
	PolicyAssumes         Code = "policy-assumes" // a value that a policy has to assume
	Stated                Code = "stated"         // a sentence under a scenario's "assumed"
	SplitByNodeSize       Code = "split-by-node"  // a log's jobs were divided into pods of one node
	UnixTimes             Code = "unix-times"     // a log's times were read as Unix times
	LateWork              Code = "late-work"      // much of the work falls after the last submission
)
