# yaml-language-server: $schema=../../../docs/reference/schema.json
# SEA on a network: eight learners that average their hidden iterates with their neighbours' every round.
problem: { stream: { kind: iid, loss: quadratic, dimension: 5, sigma: 0.5 } }
graph: ring:8
method: { name: sea-omd, curvature: convex, domain: { ball: 1 }, mixing: adapt-then-combine }
stop: { rounds: 2000 }
record: { every: 2000 }
