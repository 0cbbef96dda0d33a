# Generates the patients of examples/study, and writes what R makes of them. Run it from the root of the repository.
library(splines)
library(survival)
library(jsonlite)

set.seed(48)
sizes <- c(bern = 180, graz = 140, oslo = 120)
site <- rep(names(sizes), sizes)
n <- length(site)
d <- data.frame(
  age = round(rnorm(n, 60 + 4 * match(site, names(sizes)), 10)),
  sex = sample(c("F", "M"), n, TRUE),
  stage = ifelse(site == "oslo", sample(c(2, 10), n, TRUE), sample(c(1, 2, 10), n, TRUE)),
  crp = round(rlnorm(n, 2, 0.8), 1)
)
d$treated <- rbinom(n, 1, plogis((d$age - 68) / 8))
hazard <- exp(0.05 * (d$age - 68) + 0.5 * (d$sex == "M") + 0.3 * log(d$crp) - 0.6 * d$treated) / 90
event <- rexp(n, hazard)
end <- runif(n, 24, 60)
d$months <- ceiling(pmin(event, end))
d$died <- as.integer(event <= end)
d$visits <- rpois(n, d$months * exp(-2 + 0.02 * (d$age - 68)))
d$crp[sample(n, 17)] <- NA
for (name in names(sizes)) {
  write.csv(d[site == name, ], sprintf("examples/study/tables/%s.csv", name), row.names = FALSE, quote = FALSE)
}

columns <- names(d)
d$site <- site
exact <- glm.control(epsilon = 1e-14)
fit <- function(loss, text) {
  formula <- as.formula(text)
  rows <- if (grepl("site", text)) d else d[columns]
  model <- switch(loss,
    logistic = glm(formula, binomial, rows, control = exact),
    poisson = glm(formula, poisson, rows, control = exact),
    "least-squares" = lm(formula, rows),
    cox = coxph(update(formula, ~ . + strata(site)), d, eps = 1e-11)
  )
  list(
    loss = loss, formula = text, rows = if (loss == "cox") model$n else nobs(model),
    estimates = I(unname(coef(model))), errors = I(unname(sqrt(diag(vcov(model))))),
    first_prediction = if (loss != "cox") unname(fitted(model)[1])
  )
}
fits <- list(
  fit("logistic", "died ~ treated"),
  fit("logistic", "died ~ treated + age + sex + log(crp) + site"),
  fit("logistic", "died ~ sex * treated + factor(stage) + log(crp) + ns(age, knots = c(62, 72), Boundary.knots = c(50, 80))"),
  fit("logistic", "died ~ 0 + age + sex + factor(stage)"),
  fit("logistic", "died ~ sex:age + sqrt(crp) - 1"),
  fit("logistic", "died ~ factor(stage) + factor(stage):sex"),
  fit("logistic", "died ~ (sex + factor(stage) + treated)^2 - sex:treated"),
  fit("logistic", "died ~ sex * site * treated"),
  fit("logistic", "died ~ . - months - visits"),
  fit("logistic", "I(visits > 3) ~ I((age - 68)/10) + I(-age^2/1000) + I(crp >= 10) + exp(-months/12)"),
  fit("poisson", "visits ~ age + sex + offset(log(months))"),
  fit("poisson", "visits ~ offset(log(months))"),
  fit("least-squares", "log(crp) ~ sex * ns(age, knots = 65, Boundary.knots = c(45, 85))"),
  fit("cox", "Surv(months, died) ~ treated + age + sex + log(crp)"),
  fit("logistic", "died ~ I(age >= 65):crp"),
  fit("logistic", "died ~ 0 + I(age >= 65)"),
  fit("logistic", "died ~ I(age >= 65) + I((age >= 65)):crp"),
  fit("logistic", "died ~ sex * I(age >= 65) + I((crp > 5) * age)"),
  fit("logistic", "died ~ as.factor(stage) + cut(age, c(-Inf, 0, 60, 70, Inf)) * treated"),
  fit("logistic", "died ~ cut(log(crp), breaks = c(1, 2, 3), right = FALSE) + cut(age, c(50, 65, 80), include.lowest = TRUE)"),
  fit("least-squares", "log(crp) ~ sex * poly(age, 3, raw = TRUE)"),
  fit("logistic", "cbind(visits, months + 5 - visits) ~ ."),
  fit("logistic", "cbind(treated * visits, visits - treated * visits) ~ sex + age"),
  fit("logistic", "died ~ . - crp - months"),
  fit("cox", "Surv(months, died) ~ treated + age + strata(sex)"),
  fit("cox", "Surv(months, died) ~ age + age:sex + strata(sex, stage) + strata(site)"),
  fit("cox", "Surv(months, died) ~ treated + strata(crp)")
)
complete <- d[!is.na(d$crp), ]
first <- list(
  rows = I(as.vector(table(complete$died))),
  mean_age = I(as.vector(tapply(complete$age, complete$died, mean))),
  sd_age = I(as.vector(tapply(complete$age, complete$died, sd))),
  men = I(as.vector(table(complete$sex, complete$died)["M", ]))
)

# One file with all rows, in which treated is true or false, three rows in turn are one patient, and times have rounding errors.
one <- transform(d, treated = treated == 1, id = (seq_len(n) - 1) %/% 3, months = (age * 1.37 + months / 12) - age * 1.37)
of_one <- function(model) {
  list(rows = length(residuals(model)), estimates = I(unname(coef(model))), errors = I(unname(sqrt(diag(vcov(model))))))
}
pooled <- list(
  slopes = of_one(lm(log(crp) ~ treated + treated:age, one)),
  means = of_one(lm(log(crp) ~ 0 + factor(treated) + age, one)),
  outcome = of_one(lm(I(1 - treated) ~ age, one)),
  relevelled = of_one(lm(age ~ relevel(factor(treated), "TRUE"), one)),
  numeric = of_one(lm(log(crp) ~ I(1 * treated) + I(1 * treated):age, one)),
  doses = of_one(lm(age ~ factor(stage / 2), one)),
  clustered = of_one(coxph(Surv(months, died) ~ treated + age + strata(stage), one, cluster = id, eps = 1e-11)),
  reference = of_one(coxph(Surv(months, died) ~ 0 + relevel(factor(stage), "2"), one, eps = 1e-11))
)
counted <- d[rep(seq_len(n), d$visits), ]
weighted <- list(
  count = nrow(counted), died = mean(counted$died), men_died = sum(counted$sex == "M" & counted$died == 1),
  mean_age = mean(counted$age), sd_age = sd(counted$age)
)
all <- list(fits = fits, first_table = first, pooled = pooled, weighted = weighted)
write_json(all, "tests/data/study/r.json", auto_unbox = TRUE, digits = 12, pretty = TRUE, null = "null")
