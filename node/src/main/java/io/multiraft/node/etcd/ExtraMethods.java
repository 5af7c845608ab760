package io.multiraft.node.etcd;

import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.multiraft.node.etcd.transport.MalformedRequests;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Methods that are not in the generated classes: some of etcd's, and those that Multiraft does not
 * support, which fail with an explanation instead of grpc-java's "method not found".
 */
final class ExtraMethods extends HandlerRegistry {
  private static final Set<String> ETCD_PACKAGES =
      Set.of("etcdserverpb", "v3electionpb", "v3lockpb");

  static final String NO_MEMBER_CHANGES =
      "a group's members are changed through its RaftGroup resource";

  private final Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();

  ExtraMethods(UnaryCalls calls) {
    add(LeaseLeases.method(calls));
    add(AuthStatus.method(calls));
  }

  private void add(ServerMethodDefinition<?, ?> method) {
    methods.put(
        method.getMethodDescriptor().getFullMethodName(), MalformedRequests.reported(method));
  }

  @Override
  public ServerMethodDefinition<?, ?> lookupMethod(String methodName, String authority) {
    if (methods.containsKey(methodName)) {
      return methods.get(methodName);
    }
    int slash = methodName.indexOf('/');
    String service = slash < 0 ? methodName : methodName.substring(0, slash);
    int dot = service.lastIndexOf('.');
    if (dot < 0 || !ETCD_PACKAGES.contains(service.substring(0, dot))) {
      return null;
    }
    Status refusal =
        Status.UNIMPLEMENTED.withDescription(unsupportedReason(service.substring(dot + 1)));
    MethodDescriptor<InputStream, InputStream> method =
        MethodDescriptor.<InputStream, InputStream>newBuilder()
            .setType(MethodDescriptor.MethodType.UNKNOWN)
            .setFullMethodName(methodName)
            .setRequestMarshaller(BytesMarshaller.INSTANCE)
            .setResponseMarshaller(BytesMarshaller.INSTANCE)
            .build();
    return ServerMethodDefinition.create(method, refusal(refusal));
  }

  private static ServerCallHandler<InputStream, InputStream> refusal(Status status) {
    return (ServerCall<InputStream, InputStream> call, Metadata headers) -> {
      call.close(status, new Metadata());
      return new ServerCall.Listener<>() {};
    };
  }

  private static String unsupportedReason(String service) {
    return switch (service) {
      case "Cluster" -> NO_MEMBER_CHANGES;
      default -> "Multiraft does not serve this method of etcd's " + service + " service";
    };
  }

  /** Never used, since these calls fail before a message is read. */
  private enum BytesMarshaller implements MethodDescriptor.Marshaller<InputStream> {
    INSTANCE;

    @Override
    public InputStream stream(InputStream value) {
      return value;
    }

    @Override
    public InputStream parse(InputStream stream) {
      return stream;
    }
  }
}
