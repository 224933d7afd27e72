package example;

import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;

/// The client beside the Netty, gRPC and protobuf of Quarkus.
@QuarkusMain
public class QuarkusApp implements QuarkusApplication {
    @Override
    public int run(String... args) throws Exception {
        RoundTrip.main(args);
        return 0;
    }
}
