package dev.keelson.agent.node;

/** Decides whether a machine may register under its node name. Only the node's {@link NodeKeeper} calls it. */
public interface Registration {
  /** Always allows registration, for hollow nodes, which have no files. */
  Registration ALWAYS = new Registration() {
    @Override
    public boolean isRemoved() {
      return false;
    }

    @Override
    public void lockedOut() {}

    @Override
    public void registered(String uid) {}

    @Override
    public void replaced() {}

    @Override
    public boolean hasAddress(String address) {
      return true;
    }

    @Override
    public void duplicated(String node, String address) {}
  };

  /** Whether {@code keelson remove} has taken this machine out. May query the API. */
  boolean isRemoved();

  /** Called when a server refuses the machine's certificate, because the machine was removed. */
  void lockedOut();

  /** Records that the machine is the Node with this UID. */
  void registered(String uid);

  /** Called when the machine was removed, and another has joined under its name. */
  void replaced();

  boolean hasAddress(String address);

  /** Called when another machine, at that address, runs as this node. */
  void duplicated(String node, String address);
}
