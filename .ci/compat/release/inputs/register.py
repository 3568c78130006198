"""A register on one node, which forgets in a crash unless it is durable."""
from meshnode import Node, run


class Register(Node):
    def on_start(self):
        self.value = self.stored.get("value")

    def on_tell(self, message):
        if message == "get":
            self.op_return(self.op_call("get"), self.value)
            return
        call = self.op_call("put", message)
        self.value = message
        if self.params["durable"]:
            self.store("value", message)
        self.op_return(call)
        self.event("wrote", value=message)


run(Register)
