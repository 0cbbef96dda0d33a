# yaml-language-server: $schema=../../docs/reference/schema.json
# Learned levels beside the core's short messages, all with about 4 bits a number (docs/methods/papers.md).
experiment:
  purpose: paper
  problem: { loss: softmax, data: ../data/digits.csv, scale: 16, l2: 0.05, batch: 16 }
  graph: ring:8
  method: { name: ad-psgd, step-size: 0.5, decay: 1 }
  stop: { time: 150 }
  record: { every: 25 }
variants:
  message:
    whole: {}
    codebook: { messages: { name: codebook, bits: 4 } }
    dither: { messages: { name: dither, levels: 7 } }
    rotated differences: { exchange: { bits: 4 } }
seeds: 2
