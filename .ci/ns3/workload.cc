// Runs meshsim's built-in scenario "workload" on ns-3, and prints its totals and wall time. ./run builds and starts it.
#include "ns3/core-module.h"
#include "ns3/internet-module.h"
#include "ns3/network-module.h"
#include "ns3/nix-vector-routing-module.h"
#include "ns3/point-to-point-module.h"
#include "ns3/traffic-control-helper.h"

#include <chrono>
#include <fstream>
#include <iostream>
#include <map>
#include <sstream>
#include <vector>

using namespace ns3;

constexpr uint32_t nodeCount = 50;
constexpr uint16_t port = 9;

// Reads the number in each cell of a table, so "n7" is 7 and "10Mbit/s" is 10.
static std::vector<std::vector<int64_t>> ReadNumbers(const std::string& path)
{
    std::ifstream file(path);
    NS_ABORT_MSG_UNLESS(file, "cannot read " << path);
    std::vector<std::vector<int64_t>> rows;
    std::string line;
    std::getline(file, line); // the header
    while (std::getline(file, line))
    {
        std::stringstream cells(line);
        auto& row = rows.emplace_back();
        for (std::string cell; std::getline(cells, cell, ',');)
        {
            row.push_back(std::stoll(cell.substr(cell.find_first_of("0123456789"))));
        }
    }
    return rows;
}

// The first 8 bytes of each payload, from which the receiver knows when it was sent.
struct FlowHeader : public Header
{
    uint32_t flow = 0;
    uint32_t sequence = 0;

    static TypeId GetTypeId()
    {
        static TypeId id = TypeId("FlowHeader").SetParent<Header>().AddConstructor<FlowHeader>();
        return id;
    }

    TypeId GetInstanceTypeId() const override { return GetTypeId(); }
    uint32_t GetSerializedSize() const override { return 8; }
    void Print(std::ostream& out) const override { out << flow << "/" << sequence; }

    void Serialize(Buffer::Iterator i) const override
    {
        i.WriteHtonU32(flow);
        i.WriteHtonU32(sequence);
    }

    uint32_t Deserialize(Buffer::Iterator i) override
    {
        flow = i.ReadNtohU32();
        sequence = i.ReadNtohU32();
        return GetSerializedSize();
    }
};

struct Flow
{
    Ptr<Socket> socket;
    int64_t start, interval, size, count;
    uint32_t sent = 0;
};

static std::vector<Flow> flows;
static int64_t delivered;
static int64_t totalDelay;

static void Send(uint32_t index)
{
    Flow& flow = flows[index];
    FlowHeader header;
    header.flow = index;
    header.sequence = flow.sent++;
    Ptr<Packet> packet = Create<Packet>(flow.size - header.GetSerializedSize());
    packet->AddHeader(header);
    flow.socket->Send(packet);
    if (flow.sent < flow.count)
    {
        Simulator::Schedule(NanoSeconds(flow.interval), &Send, index);
    }
}

static void Receive(Ptr<Socket> socket)
{
    while (Ptr<Packet> packet = socket->Recv())
    {
        FlowHeader header;
        packet->RemoveHeader(header);
        const Flow& flow = flows[header.flow];
        delivered++;
        totalDelay += Simulator::Now().GetNanoSeconds() - (flow.start + header.sequence * flow.interval);
    }
}

// Creates the links, and returns an address of each node. With metrics.csv, global routing finds the scenario's static routes.
static std::map<int64_t, Ipv4Address> Connect(const NodeContainer& nodes)
{
    std::map<std::pair<int64_t, int64_t>, int64_t> metrics;
    for (auto& row : ReadNumbers(".ci/ns3/metrics.csv"))
    {
        metrics[{row[0], row[1]}] = row[2];
    }
    std::map<int64_t, Ipv4Address> addresses;
    Ipv4AddressHelper subnets("10.0.0.0", "255.255.255.252");
    for (auto& row : ReadNumbers("scenarios/library/workload-links.csv")) // source, target, ns, Mbit/s
    {
        PointToPointHelper link;
        link.SetChannelAttribute("Delay", TimeValue(NanoSeconds(row[2])));
        link.SetDeviceAttribute("DataRate", DataRateValue(DataRate(row[3] * 1000000)));
        link.SetQueue("ns3::DropTailQueue<Packet>", "MaxSize", StringValue("1000000p"));
        NetDeviceContainer devices = link.Install(nodes.Get(row[0]), nodes.Get(row[1]));
        Ipv4InterfaceContainer ends = subnets.Assign(devices);
        subnets.NewNetwork();
        TrafficControlHelper().Uninstall(devices); // as in meshsim, a link has only its own FIFO queue
        for (int end : {0, 1})
        {
            ends.SetMetric(end, metrics.at({row[0], row[1]}));
            addresses.try_emplace(row[end], ends.GetAddress(end));
        }
    }
    return addresses;
}

static void StartTraffic(const NodeContainer& nodes, const std::map<int64_t, Ipv4Address>& addresses)
{
    TypeId udp = UdpSocketFactory::GetTypeId();
    for (uint32_t i = 0; i < nodeCount; i++)
    {
        Ptr<Socket> socket = Socket::CreateSocket(nodes.Get(i), udp);
        socket->Bind(InetSocketAddress(Ipv4Address::GetAny(), port));
        socket->SetRecvCallback(MakeCallback(&Receive));
    }
    for (auto& row : ReadNumbers("scenarios/library/workload-flows.csv")) // source, destination, start, interval, size, count
    {
        Ptr<Socket> socket = Socket::CreateSocket(nodes.Get(row[0]), udp);
        socket->Bind();
        socket->Connect(InetSocketAddress(addresses.at(row[1]), port));
        Simulator::ScheduleWithContext(row[0], NanoSeconds(row[2]), &Send, uint32_t(flows.size()));
        flows.push_back({socket, row[2], row[3], row[4], row[5]});
    }
}

int main(int argc, char** argv)
{
    bool nix = false;
    CommandLine flags;
    flags.AddValue("nix", "use nix-vector routing instead of global routing", nix);
    flags.Parse(argc, argv);

    NodeContainer nodes(nodeCount);
    InternetStackHelper stack;
    stack.SetIpv6StackInstall(false);
    if (nix)
    {
        stack.SetRoutingHelper(Ipv4NixVectorHelper());
    }
    stack.Install(nodes);
    auto addresses = Connect(nodes);
    if (!nix)
    {
        Ipv4GlobalRoutingHelper::PopulateRoutingTables();
    }
    StartTraffic(nodes, addresses);

    auto begin = std::chrono::steady_clock::now();
    Simulator::Run();
    std::chrono::nanoseconds wall = std::chrono::steady_clock::now() - begin;
    std::cout << "delivered " << delivered << ", total delay " << totalDelay << " ns, wall_ns " << wall.count() << "\n";
}
