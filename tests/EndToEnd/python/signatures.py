"""Prints each public function, class and member of the module gossip, with the names and defaults of its parameters."""

import inspect

import gossip


def parameters(function):
    plain = [each.replace(annotation=each.empty) for each in inspect.signature(function).parameters.values()]
    return str(inspect.Signature(plain))


def show(prefix, members, module):
    for name, member in members.items():
        if name.startswith("_"):
            continue
        if isinstance(member, property):
            print(f"{prefix}.{name}")
        elif inspect.isfunction(member) and member.__module__ == module:
            print(f"{prefix}.{name}{parameters(member)}")
        elif inspect.isclass(member) and member.__module__ == module:
            print(f"{prefix}.{name}")
            show(f"{prefix}.{name}", vars(member), module)


show("gossip", vars(gossip), "gossip")
