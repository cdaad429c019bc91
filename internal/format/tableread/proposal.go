package tableread

// A Proposal is what a reader would need to read a table that it has refused.
type Proposal struct {
	Columns      map[string]string // the whole mapping of fields; nil if the reader has no proposal
	GPUJobsOnly  bool
	GuessesUnits bool
	Incomplete   bool // some value is a placeholder, which the user has to replace
}

// InOptions is the part of traces.Options through which a command gets the Proposal, since the public error type
// has no field for one. It has no exported member.
type InOptions struct{ proposal *Proposal }

func (o *InOptions) proposalTo() **Proposal { return &o.proposal }

// ProposalOf returns where a *traces.Options wants the proposal, which its owner may change. nil asks for none.
func ProposalOf(options interface{ proposalTo() **Proposal }) **Proposal { return options.proposalTo() }
