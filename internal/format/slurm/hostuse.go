package slurm

// A HostUse is one record of sacct with GPUs.
type HostUse struct {
	NodeList        string // as sacct wrote it, so it may be invalid
	GPUType         string // or ""
	GPUs            int64  // on all hosts together; 0 for shards
	Start, Duration int64  // ns
}

// InOptions is the part of traces.Options by which a caller asks for each HostUse, which a trace is too large to keep.
// It has no exported member.
type InOptions struct{ wantedUses *[]HostUse }

func (o *InOptions) hostUses() **[]HostUse { return &o.wantedUses }

// HostUsesOf returns the field of a *traces.Options with the list to which the reader appends, or with nil.
func HostUsesOf(options interface{ hostUses() **[]HostUse }) **[]HostUse { return options.hostUses() }
