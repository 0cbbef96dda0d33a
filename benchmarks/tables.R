# Writes public tables of R packages as CSV, each with its target in the last column, y. Usage: Rscript tables.R FOLDER
# The defaults were tuned on the tables in FOLDER/tuning, and are measured on those in FOLDER/measured.
folder <- commandArgs(trailingOnly = TRUE)[1]

put <- function(set, package, name, target, without = NULL) {
  data(list = name, package = package, envir = environment())
  rows <- as.data.frame(get(name))
  y <- rows[[target]]
  rows <- rows[, setdiff(names(rows), c(target, without)), drop = FALSE]
  rows$y <- y
  dir.create(file.path(folder, set), recursive = TRUE, showWarnings = FALSE)
  write.csv(rows[!is.na(y), ], file.path(folder, set, paste0(name, ".csv")), row.names = FALSE, na = "")
}

put("tuning", "modeldata", "credit_data", "Status")
put("tuning", "modeldata", "ames", "Sale_Price")
put("tuning", "modeldata", "meats", "fat", c("water", "protein"))
put("tuning", "modeldata", "attrition", "Attrition")
put("tuning", "modeldata", "ad_data", "Class")
put("tuning", "mlbench", "Sonar", "Class")
put("tuning", "mlbench", "Vehicle", "Class")
put("tuning", "mlbench", "Zoo", "type")
put("tuning", "MASS", "Cars93", "Price", c("Min.Price", "Max.Price", "Cylinders"))
put("tuning", "carData", "Chile", "vote")

put("measured", "modeldata", "Sacramento", "price")
put("measured", "modeldata", "biomass", "HHV")
put("measured", "modeldata", "car_prices", "Price")
put("measured", "modeldata", "cells", "class")
put("measured", "modeldata", "chem_proc_yield", "yield")
put("measured", "modeldata", "pd_speech", "class")
put("measured", "modeldata", "hotel_rates", "avg_price_per_room")
put("measured", "modeldata", "hpc_data", "class")
put("measured", "modeldata", "ischemic_stroke", "stroke")
put("measured", "modeldata", "lending_club", "Class")
put("measured", "modeldata", "mlc_churn", "churn")
put("measured", "modeldata", "penguins", "species")
put("measured", "modeldata", "scat", "Species")
put("measured", "modeldata", "stackoverflow", "Remote")
put("measured", "modeldata", "taxi", "tip")
put("measured", "modeldata", "wa_churn", "churn")
put("measured", "mlbench", "HouseVotes84", "Class")
put("measured", "mlbench", "Ionosphere", "Class")
put("measured", "ISLR", "Auto", "mpg")
put("measured", "ISLR", "College", "Private")
put("measured", "ISLR", "Hitters", "Salary")
put("measured", "carData", "Salaries", "salary")
put("measured", "carData", "TitanicSurvival", "survived")
put("measured", "MASS", "cpus", "perf", "estperf")
