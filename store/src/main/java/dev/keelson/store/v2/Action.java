package dev.keelson.store.v2;

/** The kind of a v2 event. The ordinals are stored in rows. */
public enum Action {
  GET("get"),
  SET("set"),
  CREATE("create"),
  UPDATE("update"),
  COMPARE_AND_SWAP("compareAndSwap"),
  DELETE("delete"),
  COMPARE_AND_DELETE("compareAndDelete"),
  EXPIRE("expire");

  private final String jsonName;

  Action(String jsonName) {
    this.jsonName = jsonName;
  }

  public String jsonName() {
    return jsonName;
  }
}
