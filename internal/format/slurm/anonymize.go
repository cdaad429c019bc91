package slurm

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// Anonymizer replaces the names in the files of one site by numbers, in the order of their appearance, so
// that equal names stay equal and nothing can be guessed from a hash. A value stays only if its field or
// its form shows that it is no name. Give it the list of nodes first, whose order decides where jobs run.
type Anonymizer struct {
	aliases map[string]map[string]string // by kind and name
}

// nameKinds gives the kind of the names in a field, by its key in lower case.
var nameKinds = func() map[string]string {
	kinds := map[string]string{}
	for kind, keys := range map[string]string{
		"node":        "nodename nodelist nodes hostnames exclude nodeset req_nodes exc_nodes",
		"feature":     "feature features availablefeatures activefeatures",
		"switch":      "switchname switches blockname aggregatedblock",
		"user":        "user users uid",
		"account":     "account accounts parentname parname allowaccounts denyaccounts",
		"partition":   "partition partitions partitionname alternate",
		"qos":         "qos defqos defaultqos allowqos denyqos preempt",
		"reservation": "reservation reservationname",
		"cluster":     "cluster clustername",
		"job":         "jobname",
	} {
		for key := range strings.FieldsSeq(keys) {
			kinds[key] = kind
		}
	}
	return kinds
}()

// reservedNames have a meaning to Slurm, in any field.
var reservedNames = []string{"", "root", "normal", "ALL", "DEFAULT", "NONE", "N/A", "(null)", "None assigned"}

// plainKeys are the fields whose values are words of Slurm's own, or resources and GPU types. The list has whole keys,
// because a field of a later release may look like one of them and hold a person's text, as DrainedTRES does.
var plainKeys = setOf(`version slurm_version jobid jobidraw state flags exclusive share rawshares oversubscribe over_subscribe
	jobdefaults privatedata accountingstorageenforce accountingstoragetres accountingstoreflags debugflags prologflags reconfigflags
	healthchecknodestate nextstate
	schedulerparameters schedulertimeslice schedulertype selecttype selecttypeparameters topologyparam topologyplugin
	preemptexempttime preemptmode preemptparameters preempttype
	priority prioritycalcperiod prioritydecayhalflife priorityfavorsmall priorityflags priorityjobfactor prioritymaxage
	priorityparameters prioritytier prioritytype priorityusageresetperiod priorityweightage priorityweightassoc
	priorityweightfairshare priorityweightjobsize priorityweightpartition priorityweightqos priorityweighttres
	gres allocgres reqgres tres alloctres cfgtres reqtres tresbillingweights tresrunmins
	tres_alloc tres_per_job tres_per_node tres_per_socket tres_per_task cpus_per_tres mem_per_tres
	grptres grptresmins grptresraw grptresrunmins mintres mintresperjob maxtres maxtresperjob maxtrespernode maxtresmins maxtresminsperjob
	maxtrespa maxtresperaccount maxtrespu maxtresperuser maxtresrunmins
	maxtresrunminspa maxtresrunminsperaccount maxtresrunminspu maxtresrunminsperuser`)

var (
	// freeKey matches the fields that hold a user's text even if it looks like a number.
	freeKey = regexp.MustCompile(`^(reason|extra|.*comment|.*addr|.*host.*|.*pass.*|gid|group|instanceid|wckey|prioritysitefactor.*)$`)
	// plainValue matches amounts, times and Slurm's words for no value.
	plainValue = regexp.MustCompile(`(?i)^(-?\d[-\d:,T+]*(\.\d+)?[KMGTP]?[nc]?( (sec|min))?|yes|no|none|unlimited|infinite|unknown|invalid|` +
		`partition_limit|all|any|inf|n/a|\(null\)|)$`)
	noPlugin     = regexp.MustCompile(`^[a-z_]+/none$`)
	namedTRES    = regexp.MustCompile(`(?i)\b(license|bb|fs|ic)/[^=,]+`)
	credExpire   = regexp.MustCompile(`cred_expire=\d+`)
	pendingCause = regexp.MustCompile(`^(None|BeginTime|Dependency\w*|JobHeld\w+|JobArrayTaskLimit|Priority|Resources|Reservation|` +
		`ReqNodeNotAvail|NodeDown|BadConstraints|Licenses|(QOS|Assoc|Association|Partition|BurstBuffer)[A-Z]\w+|` +
		`Max[A-Z]\w+Per(Account|User|Limit)|Invalid(Account|QOS|Reason)|Reservation(Deleted|Invalid)|AccountNotAllowed|AccountingPolicy|` +
		`Cleaning|Constraints|DeadLine|FedJobLock|FrontEndDown|InactiveLimit|JobHoldMaxRequeue|JobLaunchFailure|MaxPoweredUpNodes|` +
		`MpiPortsBusy|NonZeroExitCode|NvidiaImexChannels|OutOfMemory|PowerNotAvail|PowerReserved|Prolog|RaisedSignal|SchedDefer|` +
		`SystemFailure|TimeLimit|(launch|user env retrieval) failed requeued held|job requeued in held state)$`)
)

// value returns what may be shown of a field.
func (a *Anonymizer) value(key, value string) string {
	key = strings.ToLower(strings.ReplaceAll(key, " ", ""))
	switch kind := nameKinds[key]; {
	case slices.Contains(reservedNames, value):
		return value
	case kind == "node" || kind == "switch":
		return a.hostlist(kind, value)
	case kind == "job":
		return a.alias(kind, value)
	case kind == "cluster": // the accounting has the name of slurm.conf in lower case
		return a.list(kind, strings.ToLower(value))
	case kind != "":
		return a.list(kind, value)
	case key == "authinfo":
		return credExpire.FindString(value)
	case key == "state":
		state, _, _ := strings.Cut(value, " by ")
		return state
	case key == "reason" && pendingCause.MatchString(value):
		return value
	case noPlugin.MatchString(value) && strings.HasSuffix(key, "plugin"):
		return value
	case freeKey.MatchString(key):
	case plainKeys[key]:
		return namedTRES.ReplaceAllStringFunc(value, a.resource)
	case plainValue.MatchString(value):
		return value
	}
	return a.alias("text", value)
}

// resource replaces the name in a trackable resource such as license/matlab.
func (a *Anonymizer) resource(tres string) string {
	kind, name, _ := strings.Cut(tres, "/")
	kind = strings.ToLower(kind)
	return kind + "/" + a.alias(kind, name)
}

// AddNode gives a node the next number.
func (a *Anonymizer) AddNode(name string) { a.alias("node", name) }

func (a *Anonymizer) alias(kind, name string) string {
	if slices.Contains(reservedNames, name) {
		return name
	}
	if a.aliases == nil {
		a.aliases = map[string]map[string]string{}
	}
	if a.aliases[kind] == nil {
		a.aliases[kind] = map[string]string{}
	}
	known := a.aliases[kind]
	if known[name] == "" {
		known[name] = fmt.Sprintf("%s-%06d", kind, len(known)+1) // padded, so that the names sort as they appear
	}
	return known[name]
}

// list replaces names that commas separate. It keeps the signs that add or remove one, and the indentation
// of sshare.
func (a *Anonymizer) list(kind, value string) string {
	names := strings.Split(value, ",")
	for i, item := range names {
		name := strings.TrimLeft(item, " +-")
		names[i] = item[:len(item)-len(name)] + a.alias(kind, name)
	}
	return strings.Join(names, ",")
}

func (a *Anonymizer) hostlist(kind, value string) string {
	hosts, err := Hosts(value)
	if err != nil {
		return a.alias("text", value)
	}
	for i := range hosts {
		hosts[i] = a.alias(kind, hosts[i])
	}
	return Hostlist(hosts)
}

// plainOptions are the options of sbatch whose values are ids, counts and resources.
var plainOptions = setOf("array dependency gpus gpus-per-node gpus-per-task gres nodes switches")

// submitLine replaces the names among some options. A nil Anonymizer keeps them.
func (a *Anonymizer) submitLine(line SubmitLine) SubmitLine {
	if a == nil {
		return line
	}
	for _, name := range slices.Sorted(maps.Keys(line)) {
		if !plainOptions[name] {
			line[name] = a.value(name, line[name])
		}
	}
	return line
}

var aliasPattern = regexp.MustCompile(`^[a-z]+-\d{6}$`)

// IsAlias reports whether a name has the form that an Anonymizer gives it.
func IsAlias(name string) bool { return aliasPattern.MatchString(name) }
