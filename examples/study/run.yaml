# yaml-language-server: $schema=../../docs/reference/schema.json
# Three hospitals fit a crude, an adjusted and a survival model in one meeting. The patients are generated.
name: study
problem: { data: tables, loss: logistic }
graph: complete:3
method: newton
models:
  crude: { formula: died ~ treated }
  adjusted: { formula: died ~ treated + age + sex + site }
  survival: { formula: "Surv(months, died) ~ treated + age + sex", loss: cox }
