problem:
  stream: { file: rows.csv, loss: least-squares, passes: 100000 }
  formula: y ~ x + flag
  missing: mean
method: sea-omd
