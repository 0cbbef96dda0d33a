"""Prints preemptions.csv: the absences of sixteen spot machines in four zones. A zone mostly loses several machines at once."""

import random

chance = random.Random(1)
print("node,start,end")
time = chance.expovariate(1 / 40)
while time < 3000:
    zone = chance.randrange(4)
    for node in range(4 * zone, 4 * zone + 4):
        if chance.random() < 0.6:
            print(f"{node},{time:.1f},{time + chance.lognormvariate(2.5, 0.6):.1f}")
    time += chance.expovariate(1 / 40)
