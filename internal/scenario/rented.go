package scenario

import (
	"time"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
)

// The defaults of a rented pool. docs/concepts/rented.md gives their sources.
const (
	defaultBoot   = file.Duration(5 * time.Minute)
	defaultIdle   = file.Duration(10 * time.Minute)
	defaultNotice = file.Duration(2 * time.Minute)
)

// resolveRented adds times and prices to the pools whose nodes the cluster has.
func resolveRented(given []file.RentedPool, start time.Time, cluster *clusters.Cluster, r *stage.Report) (pools []rental.Pool) {
	for i := range given {
		g, p := &given[i], decode.At("rented", i)
		if !(g.NodeHour > 0 && g.NodeHour <= highestPrice) {
			r.Fail(p.To("nodeHour"), "%g: expected the price of one node for one hour, above 0", g.NodeHour)
		}
		boot, idle := file.Or(g.Boot, defaultBoot), file.Or(g.Idle, defaultIdle)
		pools = append(pools, rental.Pool{
			Name: g.Name, Nodes: cluster.Rented[i], NodeHour: g.NodeHour,
			After: int64(g.After), Boot: int64(boot), Idle: int64(idle), Atomic: g.Atomic,
			Stock: resolveStock(p.To("stock"), g.Stock, start, r), Notice: int64(file.Or(g.Notice, defaultNotice)),
		})
		if g.Boot == nil || g.Idle == nil {
			r.Assume("rented-delays", "pool %s: a node boots in %s, and is removed when it has been empty for %s", g.Name, boot, idle)
		}
		if g.Stock == nil && g.Max > 0 {
			r.Assume("rented-stock", "pool %s: its nodes are never out of stock, and never taken away", g.Name)
		}
	}
	return pools
}

func resolveStock(p decode.Path, given []file.Stock, start time.Time, r *stage.Report) (stock []rental.Stock) {
	for i, entry := range given {
		at, ok := fromTimeZero(p.To(i, "at"), entry.At, start, r)
		if !ok {
			return nil
		}
		if i > 0 && at <= stock[i-1].At {
			r.Fail(p.To(i, "at"), "%s: expected a time after that of the entry before, %s", entry.At, given[i-1].At)
		}
		stock = append(stock, rental.Stock{At: at, Nodes: entry.Nodes})
	}
	return stock
}
