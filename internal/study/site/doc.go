// Package site decides what a cluster runs today, from one reading of its log or scenario. Every command begins with it.
//
// settle.go tells the steps. open.go says what an input leaves unstated, infer.go has the rules by which recorded starts
// show such a setting, and scenario.go turns the facts into a scenario file. gate.go serves the two sides of a change,
// named.go a scenario that names its manifests, and unscored.go a backtest.
//
// Settle goes from the flags to the facts, and clusterWith builds the scenario for each set of facts that it
// tries:
//
//	facts -> nodes, quotas, recorded waits, start -> today -> what-ifs -> manifests
//
// Up to there, the scenario is the cluster as it was during the log. today.go then makes it the cluster as it is today, and
// chooses the jobs on which a decision is judged. laterquotas.go leaves out the quotas that began after those jobs.
//
// Purpose names the intended differences between the commands. Changes are chosen on Site.Evaluator, and
// Site.Purchase lacks its guessed training models. A scenario stores what was inferred in its field
// facts. A match with the record always uses record.AsLogged, or Scenario.AsItWas.
package site
