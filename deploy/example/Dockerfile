FROM registry.example/gossip:0.9.0-python
RUN pip install torch
COPY deploy/example/*.py examples/data/digits.csv /app/
