module multiraft.io/bench/slowdown

go 1.26.0

require golang.org/x/sys v0.38.0
