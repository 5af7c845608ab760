package io.multiraft.operator.observe;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.multiraft.operator.admin.AdminApi;
import io.multiraft.operator.admin.GroupDocument;
import io.multiraft.operator.admin.NodeAddress;
import io.multiraft.operator.admin.RefusedNode;
import java.util.List;

/** Makes what is known about nodes, for tests of who decides on it. */
public final class Views {
  static final ObserverListener NO_LISTENER =
      new ObserverListener() {
        @Override
        public void groupChanged(ClusterKey cluster, String namespace, String name) {}

        @Override
        public void nodeChanged(ClusterKey cluster) {}
      };

  private Views() {}

  /** Of nodes whose changes nobody waits for; to be closed. */
  public static NodeObserver observer(AdminApi api, String token) {
    return new NodeObserver(
        api,
        new ObjectMapper(),
        ObserveTimings.standard(),
        NodeObserver.Tokens.of(cluster -> token),
        NO_LISTENER);
  }

  /** Of a node that shows these groups: pod {@code demo-N} runs node N + 1. */
  public static NodeView synced(int nodeId, List<GroupDocument> groups) {
    String pod = "demo-" + (nodeId - 1);
    NodeView view = new NodeView(new PodTarget(pod, new NodeAddress(pod, 2379)));
    view.setIdentity(new NodeView.Identity(nodeId, "i" + nodeId, 1, pod));
    groups.forEach(view::put);
    view.setContact(NodeView.Contact.SYNCED);
    return view;
  }

  /** The node shows a new or changed group. */
  public static void show(NodeView view, GroupDocument group) {
    view.put(group);
  }

  /** Of a node that does not answer. */
  public static NodeView lost(int nodeId) {
    return lost(nodeId, List.of());
  }

  /** Of a node that showed these groups before it stopped answering. */
  public static NodeView lost(int nodeId, List<GroupDocument> groups) {
    NodeView view = synced(nodeId, groups);
    view.setContact(NodeView.Contact.LOST);
    return view;
  }

  /** The node's disk is nearly full. */
  public static void fillDisk(NodeView view) {
    view.setLowOnSpace(true);
  }

  /** The first node does not talk to the second, whose disk is an old copy. */
  public static void refuse(NodeView view, NodeView old) {
    NodeView.Identity identity = old.identity().orElseThrow();
    view.setRefusedNodes(
        List.of(new RefusedNode(identity.nodeId(), identity.incarnation(), "old")));
  }
}
